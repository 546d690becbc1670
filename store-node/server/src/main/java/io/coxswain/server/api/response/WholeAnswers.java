package io.coxswain.server.api.response;

import com.google.protobuf.MessageLite;
import io.coxswain.server.api.backend.CallerLoop;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Answers that are built whole, however large, within an [AnswerBudget].
public final class WholeAnswers {
  private final AnswerBudget budget;
  private final CallerLoop loops;

  public WholeAnswers(AnswerBudget budget, CallerLoop loops) {
    this.budget = budget;
    this.loops = loops;
  }

  /// Builds an answer once there is room for it, and keeps what it takes then until the client has it, or has gone. To be called on the
  /// client's loop.
  ///
  /// @param bytes taken while it is built; more than there are wait until nobody else has any
  public <R extends MessageLite> CompletableFuture<R> within(
      long bytes, ChunkedCall<?, ?> call, Supplier<CompletableFuture<R>> answer) {
    if (bytes <= AnswerBudget.TINY_BYTES_MAX) {
      return answer.get();
    }
    return budget
        .queueFor(bytes)
        .take(bytes, false, call)
        .thenComposeAsync(
            turn -> {
              call.whenEnded(turn::release);
              if (call.hasEnded()) {
                // The turn is somebody else's now.
                return CompletableFuture.failedFuture(Status.CANCELLED.asRuntimeException());
              }
              return answer
                  .get()
                  .thenApply(built -> {
                    turn.resize(built.getSerializedSize());
                    return built;
                  });
            },
            loops.current());
  }
}
