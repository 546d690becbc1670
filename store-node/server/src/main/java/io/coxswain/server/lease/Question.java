package io.coxswain.server.lease;

import io.coxswain.api.error.WireError;
import io.coxswain.server.contract.RequestFailed;
import io.coxswain.server.lease.LeaseReads.TimeToLive;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A client's request to the lessor.
sealed interface Question {
  long id();

  /// Completes the request with an error.
  void fail(WireError why);

  /// @param askedNanos the arrival time of the request, from which the new TTL counts
  /// @param answer the TTL in seconds; 0 for an unknown lease
  record Renew(long id, long askedNanos, CompletableFuture<Long> answer) implements Question {
    @Override
    public void fail(WireError why) {
      answer.completeExceptionally(new RequestFailed(why));
    }
  }

  record Inspect(long id, CompletableFuture<Optional<TimeToLive>> answer) implements Question {
    @Override
    public void fail(WireError why) {
      answer.completeExceptionally(new RequestFailed(why));
    }
  }
}
