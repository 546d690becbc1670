package io.coxswain.server.frontend.api.access;

import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/// Delays calls until this member has applied the entries that were committed when it started. A
/// member that is still replaying its log would return stale data, and clients could not tell.
public final class CatchUpInterceptor implements ServerInterceptor {
  private static final String STATUS = MaintenanceGrpc.getStatusMethod().getFullMethodName();
  private static final Status JOINING =
      Status.UNAVAILABLE.withDescription(
          "this member has not received the cluster's data yet; use another endpoint");

  private final MemberFacts facts;
  private final CallerLoop loops;

  public CatchUpInterceptor(MemberFacts facts, CallerLoop loops) {
    this.facts = facts;
    this.loops = loops;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (facts.whenCaughtUp().isDone()) {
      return startIfJoined(call, headers, next);
    }
    return HeldCall.holdUntil(
        facts.whenCaughtUp(), loops, call, () -> startIfJoined(call, headers, next));
  }

  /// Starts the call if this member has joined the cluster, and otherwise rejects every method
  /// except `Status`. The wait for catch-up can time out, so a call can get here while a new member
  /// still lacks the cluster's keys and does not know that authentication is enabled.
  private <Q, R> ServerCall.Listener<Q> startIfJoined(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (facts.hasJoined() || call.getMethodDescriptor().getFullMethodName().equals(STATUS)) {
      return next.startCall(call, headers);
    }
    call.close(JOINING, new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
