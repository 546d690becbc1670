package io.coxswain.server.frontend.api.access;

import io.coxswain.api.error.ClosedOnce;
import io.coxswain.api.error.WireError;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/// Tracks the streams whose clients want them closed when the leader is lost. Without that, a watch
/// client cannot tell an idle cluster from a partitioned member.
public final class RequireLeaderStreams {
  /// The context key of a predicate that exempts a stream from [#closeStreams]. The predicate is true
  /// while the stream's client may still be redirected to another member.
  public static final Context.Key<BooleanSupplier> EXEMPT =
      Context.keyWithDefault("exempt from no leader", () -> false);

  private final Set<Guarded<?, ?>> open = ConcurrentHashMap.newKeySet();
  private final MemberFacts facts;
  private volatile boolean hadLeader;

  public RequireLeaderStreams(MemberFacts facts) {
    this.facts = facts;
  }

  /// Records whether this member knows a leader, for [#noLeaderStatus]. Call it regularly.
  public void observeLeader() {
    if (!hadLeader && facts.leaderId() != 0) {
      hadLeader = true;
    }
  }

  /// Returns the error for a call that requires a leader when there is none.
  ///
  /// Until this member has seen a leader, the error is a plain `UNAVAILABLE`, which clients retry,
  /// whereas "no leader" would end their watches. A starting etcd makes clients retry too, because
  /// it opens its client port only after it has seen a leader.
  Status noLeaderStatus() {
    return hadLeader
        ? WireError.NO_LEADER.status()
        : Status.UNAVAILABLE.withDescription("the member is starting and has no leader yet");
  }

  <Q, R> ServerCall.Listener<Q> startTrackedStream(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Guarded<Q, R> guarded = new Guarded<>(call);
    open.add(guarded);
    return new SimpleForwardingServerCallListener<>(next.startCall(guarded, headers)) {
      @Override
      public void onCancel() {
        open.remove(guarded);
        super.onCancel();
      }

      @Override
      public void onComplete() {
        open.remove(guarded);
        super.onComplete();
      }
    };
  }

  /// Closes all streams that are not exempt. Thread-safe.
  public void closeStreams() {
    Status refusal = noLeaderStatus();
    open.stream()
        .filter(call -> !call.exempt.getAsBoolean())
        .forEach(call -> call.close(refusal, new Metadata()));
  }

  /// A call that either its handler or [#closeStreams] may close. The handler sees an ordinary close.
  private static final class Guarded<Q, R> extends ClosedOnce<Q, R> {
    private final BooleanSupplier exempt = EXEMPT.get();

    Guarded(ServerCall<Q, R> call) {
      super(call);
    }

    @Override
    public boolean isCancelled() {
      return isClosed() || super.isCancelled();
    }
  }
}
