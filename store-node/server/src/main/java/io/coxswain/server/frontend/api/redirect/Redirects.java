package io.coxswain.server.frontend.api.redirect;

import io.coxswain.api.admin.DrainClientsRequest;
import io.coxswain.api.admin.DrainClientsResponse;
import io.coxswain.api.admin.RedirectGrpc;
import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.base.metrics.LimitMetric;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.frontend.api.redirect.DrainSchedule.Drain;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.watch.WatchStream;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks client calls, and while this member is sick rejects them so that their clients retry on
/// other members. Thread-safe.
///
/// This interceptor must run before every interceptor that can delay a call, and after those that
/// attach the call's transport stream.
public final class Redirects implements ServerInterceptor {
  /// The gRPC trailer that tells the client why this member is unhealthy.
  public static final Metadata.Key<String> CAUSE =
      Metadata.Key.of("coxswain-sickness", Metadata.ASCII_STRING_MARSHALLER);

  private static final Logger LOG = LoggerFactory.getLogger(Redirects.class);

  private final boolean enabled;
  private final MemberFacts facts;
  private final Metrics metrics;
  private final Metrics.Count drained;
  private final RedirectedCall.Shared shared;
  private final DrainSchedule drains = new DrainSchedule();
  private final AtomicLong redirected = new AtomicLong();

  public Redirects(
      boolean enabled, MemberFacts facts, CallerLoop loops, Metrics metrics, Clock clock) {
    this.enabled = enabled;
    this.facts = facts;
    this.metrics = metrics;
    this.drained = metrics.counter(LimitMetric.CLIENT_DRAINS);
    this.shared =
        new RedirectedCall.Shared(
            new RedirectPolicy(facts, clock.nanoTime()),
            new CompactionForecast(),
            facts,
            loops,
            clock,
            ConcurrentHashMap.newKeySet(),
            this::recordRedirect);
  }

  /// Registers the watchers of the call that is being opened on this thread.
  public static void onWatchOpened(WatchStream watchers) {
    RedirectedCall.WATCH_OPENED.get().accept(watchers);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    // Do not redirect the in-process calls of the Lock and Election services, which have no
    // transport stream. The client would retry its whole lock or election call, which may already
    // have written a key.
    ChunkSink stream = ChunkSink.OPENING.get();
    CallKind kind = CallKind.of(call.getMethodDescriptor());
    if (!enabled || stream == null || kind == CallKind.EXEMPT) {
      return next.startCall(call, headers);
    }
    return new RedirectedCall<>(call, headers, kind, stream, shared).start(headers, next);
  }

  /// While the member is sick, redirects stuck calls and periodically drains the connections. Call
  /// it several times a second.
  ///
  /// @param drainConnections closes all client connections gracefully. Its argument says whether to
  ///     close idle HTTP/1.1 connections at once, which can fail a request.
  public void tick(Consumer<Boolean> drainConnections) {
    shared.policy().tick(shared.clock().nanoTime());
    Health health = facts.health();
    shared.compactions().update(health, shared.clock().nanoTime());
    Drain drain = enabled ? drains.tryStartDrain(health, shared.clock().nanoTime()) : Drain.NONE;
    if (health.getSickness() == Sickness.NONE) {
      long calls = redirected.getAndSet(0);
      if (calls > 0) {
        LOG.atInfo().addKeyValue("requests", calls).log("stopped redirecting clients");
      }
      return;
    }
    if (drain != Drain.NONE) {
      LOG.atWarn()
          .addKeyValue("reason", health.getSickness())
          .log(
              "closing client connections, because this member is sick and the others have a"
                  + " leader");
      drained.increment();
      shared.policy().onDrain(shared.clock().nanoTime());
      // A stalled member would fail that request anyway, unless it is only starved.
      drainConnections.accept(health.getStalled() && health.getSickness() != Sickness.STARVED);
    }
    if (drain != Drain.NONE || !shared.policy().isStarved()) {
      shared.openCalls().forEach(call -> call.scheduleRedirectCheck(drain));
    }
  }

  public boolean isEnabled() {
    return enabled;
  }

  /// Ends the calls of evicted connections that their clients can safely retry. May be called from
  /// any thread.
  public void endCallsOf(Set<Holder> connections) {
    for (RedirectedCall<?, ?> call : shared.openCalls()) {
      if (connections.contains(call.connection())) {
        call.scheduleRedirectCheck(Drain.EVICTED);
      }
    }
  }

  /// For each connection, completes with whether a Go client would resume all its watchers after
  /// losing it, and no lock or election waits on it. It needs no event loop.
  public Map<Holder, CompletableFuture<Boolean>> canReset(Set<Holder> connections) {
    Map<Holder, CompletableFuture<Boolean>> safe = new HashMap<>();
    connections.forEach(each -> safe.put(each, CompletableFuture.completedFuture(true)));
    for (RedirectedCall<?, ?> call : shared.openCalls()) {
      safe.computeIfPresent(
          call.connection(),
          (_, others) -> others.thenCombine(call.toleratesReset(), Boolean::logicalAnd));
    }
    return safe;
  }

  /// Returns the `coxswain.admin.v1.Redirect` service. The caller must add authorization.
  public ServerServiceDefinition service() {
    return new RedirectGrpc.RedirectImplBase() {
      @Override
      public void drainClients(
          DrainClientsRequest request, StreamObserver<DrainClientsResponse> client) {
        drains.confirmLeader(facts.health(), shared.clock().nanoTime());
        client.onNext(DrainClientsResponse.getDefaultInstance());
        client.onCompleted();
      }
    }.bindService();
  }

  private void recordRedirect(ClientKind client, Sickness cause) {
    metrics
        .counter(
            LimitMetric.CLIENT_REDIRECTS,
            client.name().toLowerCase(Locale.ROOT),
            cause.name().toLowerCase(Locale.ROOT))
        .increment();
    if (redirected.getAndIncrement() == 0) {
      LOG.atWarn()
          .addKeyValue("reason", cause)
          .addKeyValue("remedy", "run coxswain diagnose; see docs/sick-members.md")
          .log("redirecting clients to other members, because this member is sick");
    }
  }
}
