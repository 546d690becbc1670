package io.coxswain.raft;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One member's Raft node, as a pure state machine. It takes inputs and the current time, and
/// returns the work to do as a [Ready]. Not thread-safe: the consensus lane is its only caller.
///
/// Time is any monotonic nanosecond count; only differences matter.
///
/// ```
/// node.step(input, now);
/// while (node.hasReady()) perform(node.takeReady());   // see Ready for the order
/// wakeAt(node.nextDeadlineNanos());                     // then step(new Input.Tick(), now)
/// ```
public final class RaftNode {
  private final Core core;
  private final long unappliedBytesMax;
  private HardState hardState;
  private Ready.@Nullable RoleChange announced;
  private long sequence;

  /// @throws InvariantViolation if what was recovered contradicts itself
  public RaftNode(RaftConfig config, Recovered recovered, RandomSource random, long nowNanos) {
    RecoveredCheck.check(recovered);
    core = new Core(config, recovered, random, nowNanos);
    unappliedBytesMax = config.unappliedBytesMax();
    hardState = recovered.hardState();
  }

  /// Processes one input at the time `nowNanos`.
  ///
  /// @throws InvariantViolation if this member's own state is corrupt
  /// @throws IllegalArgumentException if the caller reports applying entries or installing a
  ///     snapshot that no [Ready] contained
  public void step(Input input, long nowNanos) {
    core.step(input, nowNanos);
    core.log
        .findInvariantViolation()
        .ifPresent(broken -> {
          throw new InvariantViolation(broken + " after " + input, StatusReport.dump(core));
        });
  }

  /// Whether [#takeReady()] would return any work.
  public boolean hasReady() {
    return !core.outbox.isEmpty()
        || core.role().wantsFlush()
        || core.log.hasUnwrittenEntries()
        || !currentHardState().equals(hardState)
        || canApply()
        || core.log.evictedReads().hasRequests()
        || !currentRole().equals(announced);
  }

  /// Returns the work that has accumulated since the previous call.
  public Ready takeReady() {
    core.role().flush();
    HardState newest = currentHardState();
    boolean hardStateChanged = !newest.equals(hardState);
    boolean mustSync =
        core.log.hasUnwrittenEntries()
            || core.log.persistQueue().mustSyncNextBatch()
            || newest.term() != hardState.term()
            || newest.vote() != hardState.vote();
    boolean mustWrite = core.log.hasUnwrittenEntries() || hardStateChanged;
    hardState = newest;
    Ready.RoleChange role = currentRole();
    boolean roleChanged = !role.equals(announced);
    announced = role;
    List<Entry> committed =
        core.isInstallingSnapshot() ? List.of() : core.log.takeCommitted(unappliedBytesMax);
    if (core.log.persistQueue().isCommitSyncPending()) {
      core.outbox.deferMessagesUntilPersisted();
    }
    sequence++;
    Ready ready =
        core.outbox.drain(
            sequence,
            hardStateChanged ? Optional.of(newest) : Optional.empty(),
            mustSync,
            core.log.takeUnwrittenEntries(),
            committed,
            core.log.evictedReads().takeRequestsAndClearResults(),
            roleChanged ? Optional.of(role) : Optional.empty());
    if (mustWrite) {
      core.log
          .persistQueue()
          .recordSubmitted(sequence, core.log.lastIndex(), newest.term(), newest.vote());
    }
    return ready;
  }

  /// When to send [Input.Tick], or [Long#MAX_VALUE] for never. Process received messages before the
  /// tick, because after a process pause a queued heartbeat prevents a needless election.
  public long nextDeadlineNanos() {
    return core.role().deadlineNanos();
  }

  /// The age of the newest heartbeat that a quorum has acknowledged, or 0 if this member is not the
  /// leader. [#status()] has the same value, but is too expensive to call on every heartbeat
  /// response.
  public long quorumContactGapNanos() {
    return core.role() instanceof Leader leader ? leader.peers.quorumContactGapNanos() : 0;
  }

  /// Returns the index of an entry that this member acknowledged but then lost from its log, or 0
  /// if none is known. The commit index in a leader's heartbeat reveals such a loss.
  public long lostEntryIndex() {
    return core.lostIndex;
  }

  /// Whether this member is a quorum by itself.
  public boolean isOnlyVoter() {
    return core.conf().voters().size() == 1 && core.conf().isVoter(core.id());
  }

  /// The size of the log entries in memory. It exceeds [RaftConfig#tailBytesMax()] by at most one
  /// batch.
  public long logBytesInMemory() {
    return core.log.bytesInMemory();
  }

  public RaftStatus status() {
    return StatusReport.of(core);
  }

  private boolean canApply() {
    return !core.isInstallingSnapshot() && core.log.hasEntriesToApply(unappliedBytesMax);
  }

  private HardState currentHardState() {
    return new HardState(core.term(), core.vote(), core.log.commit());
  }

  private Ready.RoleChange currentRole() {
    return new Ready.RoleChange(core.role().kind(), core.term(), core.role().leader());
  }
}
