package io.coxswain.server.frontend.api.redirect;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import java.time.Duration;

/// Decides when a sick member closes its client connections. Thread-safe.
///
/// Clients should reconnect only after the Kubernetes Service has stopped routing to this member.
/// The member cannot observe that, so it waits until it has probably happened. It then closes the
/// connections repeatedly, at growing intervals, because a client that reconnects too early reaches
/// this member again.
final class DrainSchedule {
  /// The delay before the first drain. It covers two readiness probes 2 s apart, plus 1 s for
  /// kube-proxy.
  private static final long FIRST_NANOS = Duration.ofSeconds(5).toNanos();

  private static final long INTERVAL_NANOS_MIN = Duration.ofSeconds(2).toNanos();
  private static final long INTERVAL_NANOS_MAX = Duration.ofMinutes(1).toNanos();
  private static final long CONFIRMATION_NANOS = Duration.ofSeconds(30).toNanos();

  /// Whether the connections are being closed, and what is known about the clients' way back.
  enum Drain {
    NONE,
    /// The clients may reconnect to this member, for example because it is their only endpoint.
    UNKNOWN_ROUTE,
    /// The operator has confirmed the drain, so a Service leads to a ready member.
    BEHIND_SERVICE,
    /// The client is connected to the other members, and this one refuses it.
    EVICTED;

    boolean hasOtherRoute() {
      return this == BEHIND_SERVICE || this == EVICTED;
    }
  }

  private boolean sick;
  private long nextNanos;
  private long intervalNanos;
  private long confirmedUntilNanos;

  /// Records the operator's report that the cluster has a working leader. The report is valid for
  /// 30 s.
  synchronized void confirmLeader(Health health, long nowNanos) {
    updateSickness(health, nowNanos);
    confirmedUntilNanos = nowNanos + CONFIRMATION_NANOS;
  }

  /// Returns whether to close the connections now. Call it several times a second.
  synchronized Drain tryStartDrain(Health health, long nowNanos) {
    updateSickness(health, nowNanos);
    boolean confirmed = confirmedUntilNanos - nowNanos > 0;
    // A starved member cannot afford the handshakes of clients that come straight back.
    boolean worthTrying = health.getLeaderWorks() && health.getSickness() != Sickness.STARVED;
    if (!sick || !(confirmed || worthTrying) || nextNanos - nowNanos > 0) {
      return Drain.NONE;
    }
    nextNanos = nowNanos + intervalNanos;
    intervalNanos = Math.min(2 * intervalNanos, INTERVAL_NANOS_MAX);
    return confirmed ? Drain.BEHIND_SERVICE : Drain.UNKNOWN_ROUTE;
  }

  private void updateSickness(Health health, long nowNanos) {
    if (!sick) {
      nextNanos = nowNanos + FIRST_NANOS;
      intervalNanos = INTERVAL_NANOS_MIN;
      confirmedUntilNanos = nowNanos;
    }
    sick = health.getSickness() != Sickness.NONE;
  }
}
