package io.coxswain.raft;

import static java.util.Objects.requireNonNull;

import java.util.List;

/// The inputs of a [RaftNode].
public sealed interface Input {
  /// An input that only some roles handle. The other roles ignore it.
  sealed interface Hint extends Input
      permits SnapshotSent, TransferLeadership, Unreachable, Reachable, PeerGone {}

  /// A message from a peer. No message causes an exception, however invalid it is.
  record Receive(Message message) implements Input {
    public Receive {
      requireNonNull(message, "message is null");
    }
  }

  /// Fires the timers that are due. Send it at [RaftNode#nextDeadlineNanos()]. An early tick has no
  /// effect.
  record Tick() implements Input {}

  /// Proposes a batch of payloads, of which all or none are appended. The result appears in
  /// [Ready#proposals()].
  record Propose(List<Payload> payloads) implements Input {
    public Propose {
      payloads = List.copyOf(payloads);
      Checks.require(!payloads.isEmpty(), "a batch holds at least one payload", payloads);
    }
  }

  /// Proposes one membership change. The result appears in [Ready#proposals()].
  record ProposeConfChange(ConfChange change) implements Input {
    public ProposeConfChange {
      requireNonNull(change, "change is null");
    }
  }

  /// Requests the index for a linearizable read. The caller chooses a unique `requestId`. The
  /// result appears in [Ready#readStates()] or [Ready#droppedReads()].
  record ReadIndex(long requestId) implements Input {}

  /// Hard state and entries of every [Ready] up to and including the one numbered `sequence` are on disk.
  record Persisted(long sequence) implements Input {}

  /// The state machine has applied the entries up to `index`.
  record Applied(long index) implements Input {}

  /// The state machine has persisted the entries up to and including `index`, so the log may drop
  /// them. The index is capped at the applied index.
  record Compacted(long index) implements Input {}

  /// The result of a read in [Ready#logReads()]. Each read needs exactly one result, in any order.
  /// It is empty if the entries have been overwritten, or if the WAL was truncated past `from`.
  record EntriesRead(long from, List<Entry> entries) implements Input {
    public EntriesRead {
      entries = List.copyOf(entries);
    }
  }

  /// The snapshot in [Ready#snapshotToInstall()] is installed and durable.
  record SnapshotInstalled(SnapshotMeta meta) implements Input {
    public SnapshotInstalled {
      requireNonNull(meta, "meta is null");
    }
  }

  /// The snapshot asked for in [Ready#snapshotToInstall()] couldn't be installed; nothing has changed.
  record SnapshotFailed(SnapshotMeta meta) implements Input {
    public SnapshotFailed {
      requireNonNull(meta, "meta is null");
    }
  }

  /// A transfer in [Ready#snapshotsToSend()] has ended. `ok` is true if all data and the
  /// [Message.InstallSnapshot] were delivered.
  record SnapshotSent(long to, boolean ok) implements Hint {}

  /// Transfers leadership, if this member is the leader and `to` is a voter. The transfer is
  /// aborted after an election timeout.
  record TransferLeadership(long to) implements Hint {}

  /// Gives up leadership at once, because this leader cannot replicate to a quorum. `successor` is
  /// told to campaign even if it lacks entries. This member does not campaign for a while, even
  /// though its log is the longest. The input is ignored unless this member is the leader and
  /// `successor` is another voter.
  record StepDown(long successor) implements Input {}

  /// Starts a campaign immediately, as if the election timer had expired. Tests, tools and
  /// single-member clusters use it.
  record Campaign() implements Input {}

  /// A message to `peer` was lost, as far as the transport can tell.
  record Unreachable(long peer) implements Hint {}

  /// The connection to `peer` is up again.
  record Reachable(long peer) implements Hint {}

  /// The peer's process has exited, as far as the transport can tell. A wrong report is safe, but
  /// can cause a needless election, so mere silence must not be reported this way.
  record PeerGone(long peer) implements Hint {}

  /// Sets the minimum time that this member stays leader without hearing from a quorum. 0 means one
  /// election timeout. Any value is safe: a leader without a quorum commits nothing and confirms no
  /// read, and the others start elections on their own timers.
  record AwaitQuorum(long nanos) implements Input {
    public AwaitQuorum {
      Checks.require(
          nanos >= 0 && nanos <= Timing.ELECTION_NANOS_MAX,
          "nanos must be within 0.." + Timing.ELECTION_NANOS_MAX,
          nanos);
    }
  }

  /// Sets whether this member's disk has space for a leader's entries. Without space, an append
  /// counts as contact with the leader, but is otherwise ignored. That includes an empty one, because
  /// the leader would respond to its acknowledgement by sending the missing entries again and again.
  record AllowAppends(boolean allowed) implements Input {}

  /// Sets a local minimum for this member's election timeout. With 0, only the replicated timeout
  /// applies. A longer timeout is always safe, so it needs no consensus.
  record WidenTimer(long electionNanos) implements Input {
    public WidenTimer {
      Checks.require(
          electionNanos >= 0 && electionNanos <= Timing.ELECTION_NANOS_MAX,
          "electionNanos must be within 0.." + Timing.ELECTION_NANOS_MAX,
          electionNanos);
    }
  }

  /// Sets the voters that should be the last to succeed this member as leader. The ranking decides
  /// the order in which the followers' election timers expire, and [RaftStatus#successors()].
  ///
  /// @param ineligible the voters that come after all eligible ones
  /// @param sick the voters that come after those
  record RankLast(List<Long> ineligible, List<Long> sick) implements Input {
    public RankLast {
      ineligible = List.copyOf(ineligible);
      sick = List.copyOf(sick);
    }
  }
}
