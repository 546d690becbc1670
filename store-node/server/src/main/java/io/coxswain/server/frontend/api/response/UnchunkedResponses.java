package io.coxswain.server.frontend.api.response;

import com.google.protobuf.MessageLite;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Builds responses that cannot be chunked, whatever their size, within the [ResponseBudget].
public final class UnchunkedResponses {
  private final ResponseBudget budget;
  private final CallerLoop loops;

  public UnchunkedResponses(ResponseBudget budget, CallerLoop loops) {
    this.budget = budget;
    this.loops = loops;
  }

  /// Builds a response once memory is available, and keeps its actual size reserved until the call
  /// ends. Call it on the client's event loop.
  ///
  /// @param bytes the memory to reserve while building; a request above the pool's capacity waits
  ///     until the pool is empty
  public <R extends MessageLite> CompletableFuture<R> buildWithinBudget(
      long bytes, ChunkedCall<?, ?> call, Supplier<CompletableFuture<R>> response) {
    if (bytes <= ResponseBudget.TINY_BYTES_MAX) {
      return response.get();
    }
    return budget
        .queueFor(bytes)
        .reserve(bytes, false, call)
        .thenComposeAsync(
            grant -> {
              call.whenEnded(grant::release);
              if (call.hasEnded()) {
                // The call has ended, so whenEnded has already released the memory.
                return CompletableFuture.failedFuture(Status.CANCELLED.asRuntimeException());
              }
              return response
                  .get()
                  .thenApply(built -> {
                    grant.resize(built.getSerializedSize());
                    return built;
                  });
            },
            loops.current());
  }
}
