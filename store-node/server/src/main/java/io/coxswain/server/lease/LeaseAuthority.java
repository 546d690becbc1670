package io.coxswain.server.lease;

import io.coxswain.api.etcd.LeaseCheckpoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Quorum operations that the lessor needs. All are asked by the leader's lessor only, and never
/// block.
public interface LeaseAuthority {

  /// Completes when this member has proven that it still led after the call, and has applied everything
  /// that was committed before the call: a read round (thesis 6.4). Fails with `RequestFailed`.
  ///
  /// Without it a leader that was stopped for a while would renew leases that its successor has given up
  /// (etcd #15247).
  CompletableFuture<Void> confirmLead();

  /// Proposes to revoke leases, one `LeaseRevokeRequest` each. Dropped unless this member leads that very
  /// term; never forwarded to another leader, who has renewed them. No answer: what is still there later is
  /// proposed again.
  void proposeRevocations(long term, List<Long> leaseIds);

  /// Proposes checkpoints, as [#proposeRevocations] proposes.
  void proposeCheckpoints(long term, List<LeaseCheckpoint> checkpoints);

  /// Proposes checkpoints behind all that were proposed before, and completes when they are applied here. Fails with `RequestFailed`.
  CompletableFuture<Void> applyCheckpoints(List<LeaseCheckpoint> checkpoints);
}
