package io.coxswain.server.statemachine.lease;

import io.coxswain.api.etcd.LeaseCheckpoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The Raft operations that the lessor needs. Only the leader's lessor calls them, and none blocks.
public interface LeaseRaftOperations {

  /// Confirms with a quorum that this member still leads `term` after the call (Raft thesis, 6.4),
  /// and commits the checkpoints, ordered after all earlier ones. The future waits neither for this
  /// member's disk nor for its applier. It fails with `RequestFailed`.
  ///
  /// Without this check, a deposed leader that was paused could renew leases that its successor has
  /// revoked (etcd #15247).
  CompletableFuture<Void> confirmLeadership(long term, List<LeaseCheckpoint> checkpoints);

  /// Whether the cluster is a primary, and no unapplied entry of this member's Raft log may change
  /// that or revoke the lease.
  boolean hasNoUnappliedRevocation(long leaseId);

  /// Completes when this member has applied all entries that were committed before the call. Fails
  /// with `RequestFailed`, also if the cluster is not a primary by then.
  CompletableFuture<Void> awaitCommittedEntries();

  /// Proposes one `LeaseRevokeRequest` per lease. The proposals are dropped unless this member
  /// leads `term`. They are never forwarded, because a new leader extends all leases, so they may
  /// be alive again. A lease with an unapplied revocation is skipped, because its ID may belong to a
  /// new lease by now. No result is returned: the caller proposes a revocation again if the lease
  /// still exists later.
  void proposeRevocations(long term, List<Long> leaseIds);

  /// Proposes checkpoints, under the same rules as [#proposeRevocations].
  void proposeCheckpoints(long term, List<LeaseCheckpoint> checkpoints);
}
