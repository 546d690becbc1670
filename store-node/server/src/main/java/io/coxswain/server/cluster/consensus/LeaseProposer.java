package io.coxswain.server.cluster.consensus;

import com.google.common.collect.Lists;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.api.etcd.LeaseCheckpointRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.raft.Payload;
import io.coxswain.raft.RoleKind;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.coxswain.server.statemachine.lease.LeaseRaftOperations;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Confirms leadership for the lessor and proposes its revocations and checkpoints.
public final class LeaseProposer implements LeaseRaftOperations {
  /// The most lease checkpoints in one Raft entry, which limits the entry to about 7 KB.
  private static final int CHECKPOINTS_PER_ENTRY = 400;

  private final RequestProposer requests;
  private final Mailbox<ConsensusEvent> consensus;
  private final Supplier<ConsensusView> view;
  private final UnappliedRevocations revocations;
  private final Supplier<ClusterRole> role;

  public LeaseProposer(
      RequestProposer requests,
      Mailbox<ConsensusEvent> consensus,
      Supplier<ConsensusView> view,
      UnappliedRevocations revocations,
      Supplier<ClusterRole> role) {
    this.requests = requests;
    this.consensus = consensus;
    this.view = view;
    this.revocations = revocations;
    this.role = role;
  }

  /// A quorum that commits a new entry in `term` also confirms the leader, so a ReadIndex round is
  /// needed only without checkpoints.
  @Override
  public CompletableFuture<Void> confirmLeadership(long term, List<LeaseCheckpoint> checkpoints) {
    return checkpoints.isEmpty()
        ? requests.awaitQuorum().thenRun(() -> requireLeaderOf(term))
        : requests.commitAsLeader(term, encodeCheckpoints(checkpoints));
  }

  /// A ReadIndex round alone does not prove this, because it is retried at the next leader.
  private void requireLeaderOf(long term) {
    ConsensusView current = view.get();
    if (current.role() != RoleKind.LEADER || current.term() != term) {
      throw new RequestFailed(WireError.NOT_LEADER);
    }
  }

  @Override
  public boolean hasNoUnappliedRevocation(long leaseId) {
    return !revocations.mayRevoke(leaseId) && role.get().isPrimary();
  }

  @Override
  public CompletableFuture<Void> awaitCommittedEntries() {
    return requests.awaitReadIndex().thenRun(() -> role.get().requirePrimary());
  }

  @Override
  public void proposeRevocations(long term, List<Long> leaseIds) {
    proposeAsLeader(
        term,
        leaseIds.stream()
            .filter(this::hasNoUnappliedRevocation)
            .map(id -> LeaseRevokeRequest.newBuilder().setID(id).build())
            .map(request -> requests.encodeLeaderCommand(RequestKind.LEASE_REVOKE, request))
            .toList());
  }

  @Override
  public void proposeCheckpoints(long term, List<LeaseCheckpoint> checkpoints) {
    proposeAsLeader(
        term,
        encodeCheckpoints(
            checkpoints.stream().filter(each -> hasNoUnappliedRevocation(each.getID())).toList()));
  }

  private List<Payload> encodeCheckpoints(List<LeaseCheckpoint> checkpoints) {
    return Lists.partition(checkpoints, CHECKPOINTS_PER_ENTRY).stream()
        .map(batch -> LeaseCheckpointRequest.newBuilder().addAllCheckpoints(batch).build())
        .map(request -> requests.encodeLeaderCommand(RequestKind.LEASE_CHECKPOINT, request))
        .toList();
  }

  private void proposeAsLeader(long term, List<Payload> payloads) {
    if (!payloads.isEmpty()) {
      consensus.offer(new ConsensusEvent.ProposeAsLeader(term, payloads));
    }
  }
}
