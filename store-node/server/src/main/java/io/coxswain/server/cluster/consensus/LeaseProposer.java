package io.coxswain.server.cluster.consensus;

import com.google.common.collect.Lists;
import com.google.protobuf.MessageLite;
import io.coxswain.api.etcd.LeaseCheckpoint;
import io.coxswain.api.etcd.LeaseCheckpointRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.coxswain.server.statemachine.lease.LeaseRaftOperations;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Confirms leadership for the lessor and proposes its revocations and checkpoints.
public final class LeaseProposer implements LeaseRaftOperations {
  /// The most lease checkpoints in one Raft entry, which limits the entry to about 7 KB.
  private static final int CHECKPOINTS_PER_ENTRY = 400;

  private final RequestProposer requests;
  private final Mailbox<ConsensusEvent> consensus;
  private final Supplier<ClusterRole> role;

  public LeaseProposer(
      RequestProposer requests, Mailbox<ConsensusEvent> consensus, Supplier<ClusterRole> role) {
    this.role = role;
    this.requests = requests;
    this.consensus = consensus;
  }

  /// Confirms leadership with a ReadIndex round. If this member loses leadership during the round,
  /// the round is retried at the next leader and may succeed. That is safe because the consensus
  /// lane notifies the lessor of the loss first.
  ///
  /// Also fails unless the cluster is a primary, because the lessor may not know yet that the
  /// cluster was demoted.
  @Override
  public CompletableFuture<Void> confirmLeadership() {
    return requests.awaitReadIndex().thenRun(() -> role.get().requirePrimary());
  }

  @Override
  public void proposeRevocations(long term, List<Long> leaseIds) {
    proposeAsLeader(
        term,
        RequestKind.LEASE_REVOKE,
        leaseIds.stream().map(id -> LeaseRevokeRequest.newBuilder().setID(id).build()));
  }

  @Override
  public void proposeCheckpoints(long term, List<LeaseCheckpoint> checkpoints) {
    proposeAsLeader(term, RequestKind.LEASE_CHECKPOINT, toBatchedRequests(checkpoints));
  }

  @Override
  public CompletableFuture<Void> applyCheckpoints(List<LeaseCheckpoint> checkpoints) {
    return CompletableFuture.allOf(
        toBatchedRequests(checkpoints)
            .map(entry -> requests.propose(RequestKind.LEASE_CHECKPOINT, entry))
            .toArray(CompletableFuture<?>[]::new));
  }

  private static Stream<LeaseCheckpointRequest> toBatchedRequests(
      List<LeaseCheckpoint> checkpoints) {
    return Lists.partition(checkpoints, CHECKPOINTS_PER_ENTRY).stream()
        .map(batch -> LeaseCheckpointRequest.newBuilder().addAllCheckpoints(batch).build());
  }

  private void proposeAsLeader(
      long term, RequestKind kind, Stream<? extends MessageLite> messages) {
    List<Payload> payloads =
        messages.map(request -> requests.encodeLeaderCommand(kind, request)).toList();
    consensus.offer(new ConsensusEvent.ProposeAsLeader(term, payloads));
  }
}
