package io.coxswain.server.api.access;

import io.coxswain.server.api.backend.CallerLoop;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.concurrent.CompletableFuture;

/// Delays calls until this member has applied the entries that were committed when it started. A
/// member that is still replaying its log would return stale data, and clients could not tell.
public final class CatchUpInterceptor implements ServerInterceptor {
  private final CompletableFuture<Void> caughtUp;
  private final CallerLoop loops;

  public CatchUpInterceptor(CompletableFuture<Void> caughtUp, CallerLoop loops) {
    this.caughtUp = caughtUp;
    this.loops = loops;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (caughtUp.isDone()) {
      return next.startCall(call, headers);
    }
    return HeldCall.until(caughtUp, loops, call, () -> next.startCall(call, headers));
  }
}
