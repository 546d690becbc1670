package io.coxswain.server.statemachine.lease;

import io.coxswain.api.etcd.LeaseCheckpoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The Raft operations that the lessor needs. Only the leader's lessor calls them, and none blocks.
public interface LeaseRaftOperations {

  /// Confirms leadership with a ReadIndex round (Raft thesis, 6.4). The future completes when a
  /// quorum has confirmed this leader after the call, and all entries committed before the call are
  /// applied. It fails with `RequestFailed`.
  ///
  /// Without this check, a deposed leader that was paused could renew leases that its successor has
  /// revoked (etcd #15247).
  CompletableFuture<Void> confirmLeadership();

  /// Proposes one `LeaseRevokeRequest` per lease. The proposals are dropped unless this member
  /// leads `term`. They are never forwarded, because a new leader extends all leases, so they may
  /// be alive again. No result is returned: the caller proposes a revocation again if the lease
  /// still exists later.
  void proposeRevocations(long term, List<Long> leaseIds);

  /// Proposes checkpoints, under the same rules as [#proposeRevocations].
  void proposeCheckpoints(long term, List<LeaseCheckpoint> checkpoints);

  /// Proposes checkpoints, ordered after all earlier ones. The future completes when this member
  /// has applied them, or fails with `RequestFailed`.
  CompletableFuture<Void> applyCheckpoints(List<LeaseCheckpoint> checkpoints);
}
