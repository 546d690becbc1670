package io.coxswain.server.cluster.health;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;

/// Keeps a member out of service for a while after its symptoms have ended, so that its readiness
/// and its clients do not flap. Confined to the [HealthMonitor]'s lane.
///
/// After a first sickness the member serves requests at once, and is only unready. After a relapse
/// it also stays sick, and each hold that proves too short doubles the next one. A hold ends early
/// if the cluster needs the member.
final class RecoveryHold {
  private static final long HOLD_MILLIS_MIN = 3000;
  private static final long HOLD_MILLIS_MAX = 12_000;

  /// Symptoms are a relapse if they return during a hold, or within this time after it.
  private static final long RELAPSE_MILLIS = 10_000;

  private Sickness lastSickness = Sickness.NONE;
  private boolean hadSymptoms;
  private boolean relapsed;
  private long holdMillis = HOLD_MILLIS_MIN;
  private long holdUntilMillis;
  private long forgetAtMillis;

  /// Returns the verdict with `recovering` set, and during the hold after a relapse with the last
  /// sickness.
  ///
  /// @param needed whether the other voters that are ready form no quorum
  Health apply(Health verdict, boolean needed, long nowMillis) {
    // Hold only a member that was sick while the cluster had a working leader. After a loss of
    // quorum no member is ready, so a hold would prolong the outage.
    boolean symptoms = verdict.getSickness() != Sickness.NONE && verdict.getLeaderWorks();
    if (symptoms) {
      recordSymptoms(verdict.getSickness(), nowMillis);
    } else if (needed) {
      holdUntilMillis = nowMillis;
    }
    hadSymptoms = symptoms;
    if (verdict.getSickness() != Sickness.NONE || nowMillis >= holdUntilMillis) {
      return verdict;
    }
    return verdict.toBuilder()
        .setRecovering(true)
        .setSickness(relapsed ? lastSickness : Sickness.NONE)
        .build();
  }

  private void recordSymptoms(Sickness sickness, long nowMillis) {
    if (!hadSymptoms) {
      boolean holdWasTooShort = relapsed && nowMillis >= holdUntilMillis;
      relapsed = nowMillis < forgetAtMillis;
      if (!relapsed) {
        holdMillis = HOLD_MILLIS_MIN;
      } else if (holdWasTooShort) {
        holdMillis = Math.min(2 * holdMillis, HOLD_MILLIS_MAX);
      }
    }
    // Symptoms in a single check start no hold, because the members' reports arrive at different
    // times.
    if (hadSymptoms || relapsed) {
      holdUntilMillis = nowMillis + holdMillis;
    }
    forgetAtMillis = nowMillis + holdMillis + RELAPSE_MILLIS;
    lastSickness = sickness;
  }
}
