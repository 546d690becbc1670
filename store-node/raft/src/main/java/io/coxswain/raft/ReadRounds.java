package io.coxswain.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// Linearizable reads at the leader, without leases (thesis 6.4): a read is answered with the commit
/// index of the moment its heartbeat round began, once a quorum has answered that round or a later one.
///
/// Reads that wait share a round. A read joins only a round that begins after it arrived, so that an
/// answer to the round proves this leader was still the leader after the read began.
final class ReadRounds {
  /// Rounds that overlap begin at least this far apart. On a LAN a round ends sooner, so one round at a time gathers many reads.
  private static final long SPACING_NANOS_MIN = 5_000_000;

  /// Over a long distance a read waits for at most this fraction of a round trip before its round begins.
  private static final int ROUNDS_PER_ROUND_TRIP = 16;

  /// A read of this member (`from` is itself) or one a follower passed on.
  private record Read(long from, long requestId) {}

  private record Round(long number, long index, long beganNanos, List<Read> reads) {}

  private final Core core;
  private final Peers peers;
  private List<Read> waiting = new ArrayList<>();
  private final ArrayDeque<Round> underWay = new ArrayDeque<>();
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
  boolean wantsRound() {
    return !waiting.isEmpty() && (underWay.isEmpty() || Deadline.due(core.now(), deadlineNanos()));
  }

  /// When the reads that wait get a round although earlier rounds are still unanswered.
  long deadlineNanos() {
    if (waiting.isEmpty() || underWay.isEmpty()) {
      return Deadline.NEVER;
    }
    long newest = underWay.getLast().beganNanos();
    long unanswered = newest - underWay.getFirst().beganNanos();
    return newest + Math.max(SPACING_NANOS_MIN, unanswered / ROUNDS_PER_ROUND_TRIP);
  }

  /// A heartbeat round begins; all who wait join it.
  void begin(long round) {
    if (!waiting.isEmpty()) {
      underWay.addLast(new Round(round, core.log.commit(), core.now(), waiting));
      waiting = new ArrayList<>();
    }
  }

  /// A quorum has answered `round` or a later one. Returns whether that answered any read.
  boolean confirm(long round) {
    int before = reads;
    while (!underWay.isEmpty() && underWay.getFirst().number() <= round) {
      Round confirmed = underWay.removeFirst();
      reads -= confirmed.reads().size();
      confirmed.reads().forEach(read -> answer(read, confirmed.index()));
    }
    return reads < before;
  }

  private void answer(Read read, long index) {
    if (read.from() == core.id()) {
      core.outbox.read(read.requestId(), index);
    } else {
      reply(read.from(), read.requestId(), index);
    }
  }

  /// Answers a follower, which can serve the read only once it knows `index` to be committed.
  void reply(long to, long requestId, long index) {
    core.outbox.now(new Message.ReadReply(core.id(), to, core.term(), requestId, index));
    Peer peer = peers.get(to);
    if (peer != null) {
      peer.awaitCommit(index);
    }
  }

  /// The leadership is lost: followers find out by themselves, our own reads are dropped.
  void dropAll() {
    underWay.forEach(round -> drop(round.reads()));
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
