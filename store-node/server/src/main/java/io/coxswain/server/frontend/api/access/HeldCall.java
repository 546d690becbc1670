package io.coxswain.server.frontend.api.access;

import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.statemachine.contract.Faults;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Buffers a call's listener events until its handler has started. It needs a lock because
/// cancellation may arrive on any thread.
final class HeldCall<Q> extends ServerCall.Listener<Q> {
  private final List<Consumer<ServerCall.Listener<Q>>> buffered = new ArrayList<>();
  private ServerCall.@Nullable Listener<Q> handler;

  /// Starts the call on the client's event loop when `ready` completes, or closes it if `ready`
  /// fails.
  ///
  /// @param start starts the handler, and may throw [RequestFailed] to reject the call
  static <Q, R> ServerCall.Listener<Q> holdUntil(
      CompletableFuture<Void> ready,
      CallerLoop loops,
      ServerCall<Q, R> call,
      Supplier<ServerCall.Listener<Q>> start) {
    HeldCall<Q> held = new HeldCall<>();
    Context context = Context.current();
    Executor loop = loops.current();
    var _ =
        ready.whenCompleteAsync(
            (_, failure) ->
                context.run(() -> {
                  if (!call.isCancelled()) {
                    held.startHandler(call, failure, start);
                  }
                }),
            loop);
    return held;
  }

  private void startHandler(
      ServerCall<?, ?> call, @Nullable Throwable failure, Supplier<ServerCall.Listener<Q>> start) {
    if (failure != null) {
      call.close(Faults.toStatus(failure), new Metadata());
      return;
    }
    try {
      startHandler(start);
    } catch (RequestFailed refused) {
      call.close(refused.status(), new Metadata());
    }
  }

  private synchronized void startHandler(Supplier<ServerCall.Listener<Q>> start) {
    ServerCall.Listener<Q> started = start.get();
    // Iterate by index, because an in-process call can add events while its handler starts.
    for (int i = 0; i < buffered.size(); i++) {
      buffered.get(i).accept(started);
    }
    buffered.clear();
    handler = started;
  }

  private synchronized void deliver(Consumer<ServerCall.Listener<Q>> event) {
    if (handler == null) {
      buffered.add(event);
    } else {
      event.accept(handler);
    }
  }

  @Override
  public void onMessage(Q message) {
    deliver(listener -> listener.onMessage(message));
  }

  @Override
  public void onHalfClose() {
    deliver(ServerCall.Listener::onHalfClose);
  }

  @Override
  public void onCancel() {
    deliver(ServerCall.Listener::onCancel);
  }

  @Override
  public void onComplete() {
    deliver(ServerCall.Listener::onComplete);
  }

  @Override
  public void onReady() {
    deliver(ServerCall.Listener::onReady);
  }
}
