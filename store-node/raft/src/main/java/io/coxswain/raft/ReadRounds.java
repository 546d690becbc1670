package io.coxswain.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The leader's ReadIndex protocol, which uses no leases (thesis 6.4). A read's index is the commit
/// index at the start of its heartbeat round. The read completes once a quorum has acknowledged
/// that round or a later one.
///
/// Pending reads share a round. A read joins only a round that begins after it arrived, so the
/// acknowledgements prove that this member was still the leader after the read began.
final class ReadRounds {
  /// The minimum time between the starts of overlapping rounds. On a LAN a round completes in less
  /// time, so rounds never overlap there, and each batches many reads.
  private static final long SPACING_NANOS_MIN = 5_000_000;

  /// How many overlapping heartbeat rounds may start per round trip on a high-latency network. This
  /// bounds the time that a read waits for its round to start.
  private static final int ROUNDS_PER_ROUND_TRIP = 16;

  /// A read, where `from` is this member or the follower that forwarded it.
  private record Read(long from, long requestId) {}

  private record Round(long number, long index, long beganNanos, List<Read> reads) {}

  private final Core core;
  private final Peers peers;
  private List<Read> waiting = new ArrayList<>();
  private final ArrayDeque<Round> inFlight = new ArrayDeque<>();
  private int reads;

  ReadRounds(Core core, Peers peers) {
    this.core = core;
    this.peers = peers;
  }

  void add(long from, long requestId) {
    if (reads < core.config.pendingReadsMax()) {
      waiting.add(new Read(from, requestId));
      reads++;
    } else if (from == core.id()) {
      core.outbox.dropRead(requestId);
    }
  }

  /// Whether a heartbeat round should begin for the reads that wait.
  boolean isRoundDue() {
    return !waiting.isEmpty()
        && (inFlight.isEmpty() || Deadline.isDue(core.now(), deadlineNanos()));
  }

  /// When to start a round for the pending reads, even if earlier rounds are unconfirmed.
  long deadlineNanos() {
    if (waiting.isEmpty() || inFlight.isEmpty()) {
      return Deadline.NEVER;
    }
    long newest = inFlight.getLast().beganNanos();
    long unanswered = newest - inFlight.getFirst().beganNanos();
    return newest + Math.max(SPACING_NANOS_MIN, unanswered / ROUNDS_PER_ROUND_TRIP);
  }

  /// Assigns all pending reads to a new heartbeat round.
  void begin(long round) {
    if (!waiting.isEmpty()) {
      inFlight.addLast(new Round(round, core.log.commit(), core.now(), waiting));
      waiting = new ArrayList<>();
    }
  }

  /// Completes the reads of all rounds up to `round`, which a quorum has acknowledged. Returns
  /// whether there were any.
  boolean confirm(long round) {
    int before = reads;
    while (!inFlight.isEmpty() && inFlight.getFirst().number() <= round) {
      Round confirmed = inFlight.removeFirst();
      reads -= confirmed.reads().size();
      confirmed.reads().forEach(read -> complete(read, confirmed.index()));
    }
    return reads < before;
  }

  private void complete(Read read, long index) {
    if (read.from() == core.id()) {
      core.outbox.completeRead(read.requestId(), index);
    } else {
      reply(read.from(), read.requestId(), index);
    }
  }

  /// Sends a ReadIndex response to a follower. The follower can serve the read only once it learns
  /// that `index` is committed, so that commit is announced to it without delay.
  void reply(long to, long requestId, long index) {
    core.outbox.sendNow(new Message.ReadReply(core.id(), to, core.term(), requestId, index));
    Peer peer = peers.get(to);
    if (peer != null) {
      peer.markAwaitingCommit(index);
    }
  }

  /// Drops this member's own reads when it loses leadership. Followers drop theirs when they notice
  /// the change.
  void dropAll() {
    inFlight.forEach(round -> drop(round.reads()));
    drop(waiting);
  }

  private void drop(List<Read> list) {
    for (Read read : list) {
      if (read.from() == core.id()) {
        core.outbox.dropRead(read.requestId());
      }
    }
  }
}
