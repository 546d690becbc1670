package io.coxswain.server.cluster.health;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.diagnosis.health.HealthFindings;
import io.coxswain.diagnosis.health.Observation;
import io.coxswain.server.base.world.Clock;
import java.util.List;
import java.util.function.LongFunction;

/// Adds the fields that depend on earlier checks to the result of a health check. Confined to the
/// [HealthMonitor]'s lane.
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
  private boolean sickBesideLeader;
  private boolean startupComplete;

  HealthHistory(LongFunction<String> names, Clock clock) {
    this.names = names;
    this.clock = clock;
  }

  Health complete(Health verdict, Observation seen, long nowMillis) {
    boolean sick = verdict.getSickness() != Sickness.NONE;
    if (verdict.getLeaderWorks()) {
      leaderWorkedMillis = nowMillis;
    }
    // Delay readiness only if the member was sick while the leader worked. After a loss of quorum
    // no member is ready, so the delay would prolong the outage.
    boolean besideLeader = sick && verdict.getLeaderWorks();
    if (besideLeader && sickBesideLeader) {
      recoveredMillis = nowMillis + RECOVERY_MILLIS;
    }
    sickBesideLeader = besideLeader;

    boolean writesStalled = nowMillis - leaderWorkedMillis >= 2 * seen.deadlineMillis();
    findings =
        new HealthFindings(seen.cluster(), verdict, names)
            .list(writesStalled).stream()
                .map(finding -> dated(finding, nowMillis - checkedMillis))
                .toList();
    checkedMillis = nowMillis;
    startupComplete |=
        verdict.getLeaderWorks()
            && !sick
            && seen.log().ageMillis() == 0
            && seen.apply().ageMillis() == 0
            && seen.cluster().reachesAllVoters();
    return verdict.toBuilder()
        .setRecovering(!sick && nowMillis < recoveredMillis)
        .addAllFindings(findings)
        .setStartupComplete(startupComplete)
        .build();
  }

  private Finding dated(Finding finding, long elapsedMillis) {
    for (Finding earlier : findings) {
      if (FindingLog.isSame(earlier, finding)) {
        return finding.toBuilder()
            .setSinceUnixMillis(earlier.getSinceUnixMillis())
            .setPendingMillis(earlier.getPendingMillis() + elapsedMillis)
            .build();
      }
    }
    return finding.toBuilder().setSinceUnixMillis(clock.wallMillis()).build();
  }
}
