package io.coxswain.server.statemachine.contract;

import java.util.concurrent.CompletableFuture;

/// The ReadIndex barrier for linearizable reads (Raft thesis, 6.4).
public interface Reads {

  /// Completes when this member's state holds everything that was committed before the call. Fails with
  /// [io.coxswain.server.base.fault.RequestFailed] (no leader, leader changed, timeout).
  CompletableFuture<Void> awaitReadIndex();
}
