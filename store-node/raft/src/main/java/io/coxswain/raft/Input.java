package io.coxswain.raft;

import static java.util.Objects.requireNonNull;

import java.util.List;

/// Everything that can happen to a member.
public sealed interface Input {
  /// Inputs that only some roles care about; the others ignore them.
  sealed interface Hint extends Input
      permits SnapshotSent, TransferLeadership, Unreachable, Reachable, PeerGone {}

  /// A peer said something. Whatever it says, nothing is thrown.
  record Receive(Message message) implements Input {
    public Receive {
      requireNonNull(message, "message is null");
    }
  }

  /// [RaftNode#nextDeadlineNanos()] has passed (or may have; an early one does nothing).
  record Tick() implements Input {}

  /// Appends all payloads in one batch, or none. Answered in [Ready#proposals()].
  record Propose(List<Payload> payloads) implements Input {
    public Propose {
      payloads = List.copyOf(payloads);
      Checks.require(!payloads.isEmpty(), "a batch holds at least one payload", payloads);
    }
  }

  /// Proposes one membership change. Answered in [Ready#proposals()].
  record ProposeConfChange(ConfChange change) implements Input {
    public ProposeConfChange {
      requireNonNull(change, "change is null");
    }
  }

  /// Asks for an index at which a read is linearizable; `requestId` is the caller's, fresh each time.
  /// Answered in [Ready#readStates()] or [Ready#droppedReads()].
  record ReadIndex(long requestId) implements Input {}

  /// Hard state and entries of every [Ready] up to and including the one numbered `sequence` are on disk.
  record Persisted(long sequence) implements Input {}

  /// The state machine stands at `index`.
  record Applied(long index) implements Input {}

  /// Entries up to and including `index` are on disk in the state machine and may leave memory. An index
  /// beyond what was applied is cut down to it.
  record Compacted(long index) implements Input {}

  /// What the log on disk holds from `from` on, as asked for in [Ready#logReads()]. Every read is answered once, in any
  /// order. Without entries: they were replaced meanwhile, or the log was released beyond `from`.
  record EntriesRead(long from, List<Entry> entries) implements Input {
    public EntriesRead {
      entries = List.copyOf(entries);
    }
  }

  /// The snapshot asked for in [Ready#snapshotToInstall()] is installed, on disk for good.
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

  /// A transfer asked for in [Ready#snapshotsToSend()] has ended: all data and the
  /// [Message.InstallSnapshot] were handed over (`ok`), or it failed.
  record SnapshotSent(long to, boolean ok) implements Hint {}

  /// Transfer leadership to `to`, if this member leads and `to` votes. Given up after an election timeout.
  record TransferLeadership(long to) implements Hint {}

  /// Give up leadership at once, because this leader's entries reach no quorum. `successor` is told to start an election although it may lack
  /// entries, and this member starts none for a while although its log is the longest. Does nothing unless this member leads and
  /// `successor` is another voter.
  record StepDown(long successor) implements Input {}

  /// Campaign at once, as if the election timer had run out. For tests, tools and single members.
  record Campaign() implements Input {}

  /// A message to `peer` was lost, as far as the transport can tell.
  record Unreachable(long peer) implements Hint {}

  /// A connection to `peer` stands again.
  record Reachable(long peer) implements Hint {}

  /// The process that was `peer` is proven gone: its port refuses, or another incarnation answers.
  /// Silence proves nothing and must not be reported as this.
  record PeerGone(long peer) implements Hint {}

  /// From now on this member, while it leads, waits at least `nanos` for a quorum before it steps down (0: one election timeout). This is
  /// always safe: a leader without a quorum commits nothing and confirms no read, and the others elect by their own timers.
  record AwaitQuorum(long nanos) implements Input {
    public AwaitQuorum {
      Checks.require(
          nanos >= 0 && nanos <= Timing.ELECTION_NANOS_MAX,
          "nanos must be within 0.." + Timing.ELECTION_NANOS_MAX,
          nanos);
    }
  }

  /// From now on this member's own election timer is at least `electionNanos` (0: the replicated value
  /// only). Waiting longer is always safe, so it needs nobody's agreement.
  record WidenTimer(long electionNanos) implements Input {
    public WidenTimer {
      Checks.require(
          electionNanos >= 0 && electionNanos <= Timing.ELECTION_NANOS_MAX,
          "electionNanos must be within 0.." + Timing.ELECTION_NANOS_MAX,
          electionNanos);
    }
  }

  /// From now on, whenever this member leads, these voters are the last to succeed it. Only the order of timers depends on it.
  record RankLast(List<Long> voters) implements Input {
    public RankLast {
      voters = List.copyOf(voters);
    }
  }
}
