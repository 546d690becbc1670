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

  /// A sick member without progress for this many deadlines is stalled, and not just slow.
  private static final int STALL_DEADLINES_MIN = 2;

  /// The limit grows to twice the longest stall that has ended during the current sickness, up to
  /// this many deadlines. A disk whose fsyncs all take 3 s is therefore slow.
  private static final int STALL_DEADLINES_MAX = 5;

  private final LongFunction<String> names;
  private final Clock clock;
  private final RecoveryHold hold = new RecoveryHold();
  private List<Finding> findings = List.of();
  private long checkedMillis;
  private long leaderWorkedMillis;
  private long stallMillis;
  private long longestEndedStallMillis;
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
    Health held =
        hold.apply(verdict, !observation.cluster().hasReadyQuorumWithoutSelf(), nowMillis);

    boolean writesStalled = nowMillis - leaderWorkedMillis >= 2 * observation.deadlineMillis();
    findings =
        new HealthFindings(observation.cluster(), held, names)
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
    boolean stalledTooLong = hasStalledTooLong(observation, held);
    return held.toBuilder()
        .setStalled(sick && (verdict.getStalled() || stalledTooLong))
        .addAllFindings(findings)
        .setStartupComplete(startupComplete)
        .build();
  }

  private boolean hasStalledTooLong(Observation observation, Health health) {
    if (health.getSickness() == Sickness.NONE && !health.getRecovering()) {
      longestEndedStallMillis = 0;
    } else if (observation.stallMillis() < stallMillis) {
      longestEndedStallMillis = Math.max(longestEndedStallMillis, stallMillis);
    }
    stallMillis = observation.stallMillis();
    long deadline = observation.deadlineMillis();
    return stallMillis
        >= Math.clamp(
            2 * longestEndedStallMillis,
            STALL_DEADLINES_MIN * deadline,
            STALL_DEADLINES_MAX * deadline);
  }

  /// The duration counts only the time with symptoms. Otherwise the hold after a few spikes of jitter
  /// would make the member look cut off for long enough to reach the logs and the conditions.
  private Finding withStartTimeAndDuration(Finding finding, long elapsedMillis) {
    long symptomMillis = HealthFindings.isPast(finding) ? 0 : elapsedMillis;
    for (Finding earlier : findings) {
      if (FindingLog.hasSameCauseAndCulprit(earlier, finding)) {
        return finding.toBuilder()
            .setSinceUnixMillis(earlier.getSinceUnixMillis())
            .setPendingMillis(earlier.getPendingMillis() + symptomMillis)
            .build();
      }
    }
    return finding.toBuilder().setSinceUnixMillis(clock.wallMillis()).build();
  }
}
