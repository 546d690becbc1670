package io.coxswain.server.cluster.health;

import io.coxswain.api.telemetry.HealthReport;
import io.coxswain.api.telemetry.LinkHealth;
import io.coxswain.api.telemetry.LinkHealth.State;
import io.coxswain.diagnosis.health.Connectivity;
import io.coxswain.server.cluster.peer.Reception;
import java.util.Optional;

/// Derives the state of the link to one member from its signs of life. Time is counted in checks, so a pause of this member does not count.
final class LinkTracker {

  private static final int BROKEN_CHECKS = HealthMonitor.CHECKS_PER_DEADLINE;
  private static final int LATE_CHECKS = BROKEN_CHECKS / 2;

  /// After a restart or a repair, a member's links come back some seconds apart, which must not move leadership.
  private static final int STABLE_CHECKS = 4 * BROKEN_CHECKS;

  private final long self;
  private final long peer;
  private final MtuProbe probe;
  private Optional<HealthReport> report = Optional.empty();
  private boolean everHeard;
  private long controlSilence;
  private long appendSilence;
  private long reportAge;
  private long stableChecks;
  private boolean suspect;

  /// A connection that a wrong MTU has blocked is dialled again, and then works until the next large entry. So the link stays blocked
  /// until a probe passes.
  private boolean blockedByMtu;

  LinkTracker(long self, long peer, MtuProbe probe) {
    this.self = self;
    this.peer = peer;
    this.probe = probe;
  }

  /// Takes the signs of one check, and returns whether entries have just begun to be late while heartbeats pass.
  ///
  /// @param paused whether this member did not run for a while, so that it cannot vouch for the link
  boolean take(Reception.Signs signs, boolean paused) {
    everHeard |= signs.control();
    controlSilence = signs.control() ? 0 : controlSilence + 1;
    appendSilence = signs.append() ? 0 : appendSilence + 1;
    reportAge = signs.report().isPresent() ? 0 : reportAge + 1;
    report = reportAge < LATE_CHECKS ? signs.report().or(() -> report) : Optional.empty();
    stableChecks = isLate() || probe.isFailing() || paused ? 0 : stableChecks + 1;

    boolean wasSuspect = suspect;
    State theirs = stateAtPeer();
    suspect =
        controlSilence < LATE_CHECKS
            && (appendSilence >= LATE_CHECKS || theirs == State.LATE || theirs == State.BLOCKED);
    return suspect && !wasSuspect;
  }

  /// Advances the probe, and returns this end's view of the link. Call it after [#take].
  LinkHealth evaluate(long nowMillis, boolean probeNow) {
    if (!everHeard || controlSilence >= BROKEN_CHECKS) {
      probe.reset();
    } else {
      probe.update(nowMillis, probeNow);
    }
    blockedByMtu =
        probe.isFailing() && (blockedByMtu || isBlocked() || stateAtPeer() == State.BLOCKED);
    return LinkHealth.newBuilder()
        .setMemberId(peer)
        .setState(state())
        .setLargePacketsLost(probe.failsRepeatedly())
        .build();
  }

  /// The member's report, if it is fresh.
  Optional<HealthReport> report() {
    return report;
  }

  private State state() {
    if (controlSilence >= BROKEN_CHECKS) {
      return State.SILENT;
    }
    if (isBlocked() || blockedByMtu) {
      return State.BLOCKED;
    }
    if (isLate()) {
      return State.LATE;
    }
    return stableChecks >= STABLE_CHECKS && probe.hasPassed() ? State.VERIFIED : State.UP;
  }

  private boolean isBlocked() {
    return appendSilence >= BROKEN_CHECKS && controlSilence < LATE_CHECKS;
  }

  private boolean isLate() {
    return !everHeard || Math.max(controlSilence, appendSilence) >= LATE_CHECKS;
  }

  private State stateAtPeer() {
    return report.map(theirs -> Connectivity.link(theirs, self).getState()).orElse(State.UNKNOWN);
  }
}
