package io.coxswain.server.cluster.health;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.diagnosis.health.HealthFindings;
import io.coxswain.diagnosis.health.Observation;
import io.coxswain.server.base.world.Clock;
import java.util.List;
import java.util.function.LongFunction;

/// Completes the result of a health check with the fields that depend on earlier checks. Confined
/// to the [HealthMonitor]'s lane.
final class HealthHistory {

  /// How long a member stays unready after it was sick. Without this delay, readiness could flap
  /// and stall rolling updates.
  private static final long RECOVERY_MILLIS = 3000;

  private final LongFunction<String> names;
  private final Clock clock;
  private List<Finding> findings = List.of();
  private long checkedMillis;
  private long leaderWorkedMillis;
  private long recoveredMillis;
  private boolean wasSickWithWorkingLeader;
  private boolean startupComplete;

  HealthHistory(LongFunction<String> names, Clock clock) {
    this.names = names;
    this.clock = clock;
  }

  Health updateAndAnnotate(Health verdict, Observation observation, long nowMillis) {
    boolean sick = verdict.getSickness() != Sickness.NONE;
    if (verdict.getLeaderWorks()) {
      leaderWorkedMillis = nowMillis;
    }
    // Delay readiness only if this member was unhealthy while the cluster had a working leader.
    // After a loss of quorum no member is ready, so a delay would prolong the outage.
    boolean sickWithWorkingLeader = sick && verdict.getLeaderWorks();
    if (sickWithWorkingLeader && wasSickWithWorkingLeader) {
      recoveredMillis = nowMillis + RECOVERY_MILLIS;
    }
    wasSickWithWorkingLeader = sickWithWorkingLeader;

    boolean writesStalled = nowMillis - leaderWorkedMillis >= 2 * observation.deadlineMillis();
    findings =
        new HealthFindings(observation.cluster(), verdict, names)
            .list(writesStalled).stream()
                .map(finding -> withStartTimeAndDuration(finding, nowMillis - checkedMillis))
                .toList();
    checkedMillis = nowMillis;
    startupComplete |=
        verdict.getLeaderWorks()
            && !sick
            && observation.log().ageMillis() == 0
            && observation.apply().ageMillis() == 0
            && observation.cluster().reachesAllVoters();
    return verdict.toBuilder()
        .setRecovering(!sick && nowMillis < recoveredMillis)
        .addAllFindings(findings)
        .setStartupComplete(startupComplete)
        .build();
  }

  private Finding withStartTimeAndDuration(Finding finding, long elapsedMillis) {
    for (Finding earlier : findings) {
      if (FindingLog.hasSameCauseAndCulprit(earlier, finding)) {
        return finding.toBuilder()
            .setSinceUnixMillis(earlier.getSinceUnixMillis())
            .setPendingMillis(earlier.getPendingMillis() + elapsedMillis)
            .build();
      }
    }
    return finding.toBuilder().setSinceUnixMillis(clock.wallMillis()).build();
  }
}
