package io.coxswain.server.statemachine.lease;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.statemachine.lease.LeaseReads.TimeToLive;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A client's request to the lessor.
sealed interface LessorRequest {
  long id();

  /// Completes the request with an error.
  void fail(WireError error);

  /// @param receivedNanos the arrival time of the request, from which the new TTL counts
  /// @param response the TTL in seconds; 0 for an unknown lease
  record Renew(long id, long receivedNanos, CompletableFuture<Long> response)
      implements LessorRequest {
    @Override
    public void fail(WireError error) {
      response.completeExceptionally(new RequestFailed(error));
    }
  }

  record Inspect(long id, CompletableFuture<Optional<TimeToLive>> response)
      implements LessorRequest {
    @Override
    public void fail(WireError error) {
      response.completeExceptionally(new RequestFailed(error));
    }
  }
}
