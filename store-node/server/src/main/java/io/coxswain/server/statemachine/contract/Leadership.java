package io.coxswain.server.statemachine.contract;

import java.util.concurrent.CompletableFuture;

/// Transfers of leadership.
public interface Leadership {

  /// Transfers leadership to `targetId`, and completes when a new leader is known. Fails with
  /// [io.coxswain.server.base.fault.RequestFailed] if this member is not the leader, the target is unknown or a learner, or the
  /// transfer times out.
  CompletableFuture<Void> transferTo(long targetId);
}
