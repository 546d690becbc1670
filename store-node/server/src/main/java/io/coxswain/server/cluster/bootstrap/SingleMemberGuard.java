package io.coxswain.server.cluster.bootstrap;

import io.coxswain.raft.ConfChange;
import io.coxswain.raft.Entry;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.statemachine.membership.MemberList;
import io.coxswain.server.storage.wal.RecoveredLog;
import java.util.List;
import java.util.Optional;

/// Detects that the initial member of a single-member cluster has lost its disk. No peer registered
/// its data directory, and with an empty disk it has no peer to ask, so it would bootstrap the
/// cluster again with its old IDs. The loss shows when a member that it added earlier connects to
/// it.
///
/// That connection is proof of the loss. A second member can be added only by an entry in the
/// initial member's log, and learns that it was added only after the initial member has applied
/// that entry. So if the initial member's member list has never changed and another member of its
/// cluster connects, the initial member must have lost an earlier log.
///
/// @param alone whether the log lists only this member, or does not exist yet
/// @param logIsComplete whether the log starts at the first entry, and so holds every membership change
public record SingleMemberGuard(boolean alone, boolean logIsComplete) {
  /// A guard that never fails, for members whose data directories are registered with their peers.
  public static final SingleMemberGuard NONE = new SingleMemberGuard(false, false);

  /// The guard for a member that is about to bootstrap a single-member cluster.
  public static final SingleMemberGuard BOOTSTRAPPING = new SingleMemberGuard(true, true);

  /// The index of the entry that adds the initial member.
  private static final long BOOTSTRAP_INDEX = 1;

  /// Creates the guard for an existing WAL.
  public static SingleMemberGuard of(RecoveredLog log) {
    long self = log.identity().memberId();
    List<Entry> changes = log.membershipChanges();
    if (log.snapshot().index() == 0) {
      boolean addsItself =
          changes.size() == 1
              && changes.getFirst().index() == BOOTSTRAP_INDEX
              && changes.getFirst().payload() instanceof Payload.Membership(ConfChange change)
              && change.memberId() == self;
      return new SingleMemberGuard(addsItself, true);
    }
    boolean onlyItself =
        log.snapshot().voters().equals(List.of(self)) && log.snapshot().learners().isEmpty();
    return new SingleMemberGuard(onlyItself && changes.isEmpty(), false);
  }

  /// Returns a fault if a call from this peer proves that this member has lost its data.
  ///
  /// @param applied the applied member list; empty before this member takes part in Raft
  public Optional<StoreFault> checkCaller(long caller, Optional<MemberList> applied) {
    boolean neverChanged =
        applied.map(list -> list.index() <= BOOTSTRAP_INDEX).orElse(logIsComplete);
    return alone && neverChanged ? Optional.of(dataLostFault(caller)) : Optional.empty();
  }

  private static StoreFault dataLostFault(long caller) {
    return new StoreFault(
        FaultCode.DATA_MISSING,
        "This member has lost its data and was about to bootstrap its cluster a second time",
        "it was contacted by member %s of this cluster, which only this member can have added"
            .formatted(MemberId.format(caller)),
        "Restore the data directory. Otherwise, remove this member through another"
            + " member, add a new one and start it with an empty data directory and"
            + " --initial-cluster-state=existing.");
  }
}
