package io.coxswain.server.frontend.api.response;

import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.statemachine.contract.Faults;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the responses of unary calls on each call's event loop, without blocking.
public final class Replies {
  private static final Logger LOG = LoggerFactory.getLogger(Replies.class);

  private final CallerLoop loops;

  public Replies(CallerLoop loops) {
    this.loops = loops;
  }

  public CallerLoop loops() {
    return loops;
  }

  /// Responds with the translated value of the future. Call it in the call's handler. `translate`
  /// runs on the caller's event loop, and an exception from it fails the call.
  public <A, R> void reply(
      StreamObserver<R> client, CompletableFuture<A> future, Function<? super A, R> translate) {
    ServerCallStreamObserver<R> call = (ServerCallStreamObserver<R>) client;
    // Without a cancel handler, responding to a cancelled call throws.
    call.setOnCancelHandler(() -> {});
    whenCompleteOnLoop(
        future,
        (value, failure) -> completeCall(call, value, failure, translate, StreamObserver::onNext));
  }

  /// Waits for `readable`, and then responds with the result of `response`. `response` is called on the
  /// caller's event loop and must not throw.
  public <R> void reply(
      StreamObserver<R> client,
      CompletableFuture<Void> readable,
      Supplier<CompletableFuture<R>> response) {
    reply(client, readable, response, StreamObserver::onNext);
  }

  /// Waits for `readable`, and then responds with a result that is not itself a gRPC message.
  ///
  /// @param send sends the result as the call's single message
  public <A, R> void reply(
      StreamObserver<R> client,
      CompletableFuture<Void> readable,
      Supplier<CompletableFuture<A>> response,
      BiConsumer<StreamObserver<R>, A> send) {
    ServerCallStreamObserver<R> call = (ServerCallStreamObserver<R>) client;
    call.setOnCancelHandler(() -> {});
    whenCompleteOnLoop(
        readable,
        (_, failure) -> {
          CompletableFuture<A> result =
              failure == null ? response.get() : CompletableFuture.failedFuture(failure);
          whenCompleteOnLoop(
              result,
              (value, failed) -> completeCall(call, value, failed, Function.<A>identity(), send));
        });
  }

  /// Passes the future's outcome to a callback on the current event loop, immediately if the future
  /// is done.
  public <A> void whenCompleteOnLoop(CompletableFuture<A> future, Outcome<? super A> outcome) {
    if (future.isDone()) {
      var _ = future.whenComplete(outcome::accept);
      return;
    }
    Executor loop = loops.current();
    var _ =
        future.whenComplete((value, failure) -> {
          try {
            loop.execute(() -> outcome.accept(value, failure));
          } catch (RejectedExecutionException closing) {
            LOG.debug("dropped a response because the client's event loop has closed", closing);
          }
        });
  }

  /// Receives a future's value or its failure. Both are null if a `Void` future succeeds.
  @FunctionalInterface
  public interface Outcome<A> {
    void accept(@Nullable A value, @Nullable Throwable failure);
  }

  @SuppressWarnings("NullAway") // The value is null only for a Void future, and is then unused.
  private static <A, M, R> void completeCall(
      ServerCallStreamObserver<R> call,
      @Nullable A value,
      @Nullable Throwable failure,
      Function<? super A, M> translate,
      BiConsumer<StreamObserver<R>, M> send) {
    if (call.isCancelled()) {
      return;
    }
    M response;
    try {
      if (failure != null) {
        call.onError(Faults.toStatus(failure).asRuntimeException());
        return;
      }
      response = translate.apply(value);
    } catch (RuntimeException refused) {
      call.onError(Faults.toStatus(refused).asRuntimeException());
      return;
    }
    send.accept(call, response);
    call.onCompleted();
  }
}
