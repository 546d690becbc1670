package io.coxswain.server.frontend.admin;

import io.coxswain.server.statemachine.contract.Causes;
import io.coxswain.server.statemachine.contract.Faults;
import io.coxswain.server.statemachine.contract.StaleMembershipIndex;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Completes unary gRPC calls with the results of futures.
final class UnaryResponses {
  private UnaryResponses() {}

  static <T> void send(StreamObserver<T> client, CompletableFuture<T> future) {
    send((ServerCallStreamObserver<T>) client, future, () -> {});
  }

  static <T> void send(
      ServerCallStreamObserver<T> call, CompletableFuture<T> future, Runnable onCancel) {
    call.setOnCancelHandler(onCancel);
    var _ =
        future.whenComplete((value, failure) -> {
          if (call.isCancelled()) {
            return;
          }
          if (failure != null) {
            call.onError(toStatus(failure).asRuntimeException());
          } else {
            call.onNext(value);
            call.onCompleted();
          }
        });
  }

  /// Responds with `INVALID_ARGUMENT` if `start` throws an [IllegalArgumentException].
  static <T> void sendIfValid(StreamObserver<T> client, Supplier<CompletableFuture<T>> start) {
    try {
      send(client, start.get());
    } catch (IllegalArgumentException invalid) {
      client.onError(
          Status.INVALID_ARGUMENT.withDescription(invalid.getMessage()).asRuntimeException());
    }
  }

  private static Status toStatus(Throwable failure) {
    return Causes.unwrap(failure) instanceof StaleMembershipIndex moved
        ? Status.ABORTED.withDescription(moved.getMessage())
        : Faults.toStatus(failure);
  }
}
