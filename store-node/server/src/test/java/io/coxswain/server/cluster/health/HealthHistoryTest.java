package io.coxswain.server.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.api.telemetry.HealthReport;
import io.coxswain.diagnosis.health.Connectivity;
import io.coxswain.diagnosis.health.Observation;
import io.coxswain.diagnosis.health.Observation.Lag;
import io.coxswain.server.base.platform.SystemClock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each character is one check, a second after the previous one. At `S`, member 1 does not reach the leader.
class HealthHistoryTest {
  private static final HealthReport WELL = HealthReport.getDefaultInstance();

  private final HealthHistory history = new HealthHistory(id -> "m" + id, new SystemClock());

  private Health check(Sickness own, HealthReport ofMember3, int second) {
    Connectivity cluster =
        new Connectivity(
            1, List.of(1L, 2L, 3L), Map.of(1L, WELL, 2L, WELL, 3L, ofMember3), Set.of());
    return history.updateAndAnnotate(
        Health.newBuilder().setSickness(own).setLeaderWorks(true).build(),
        new Observation(cluster, Lag.NONE, Lag.NONE, Lag.NONE, false, 1000),
        1000L * (second + 1));
  }

  private static void assertFinding(Health health, long seconds, boolean past) {
    assertThat(health.getFindingsList())
        .extracting(Finding::getCause)
        .containsExactly("MemberCutOff");
    assertThat(health.getFindings(0).getPendingMillis()).isEqualTo(1000 * seconds);
    assertThat(health.getFindings(0).getEvidence().startsWith("not seen")).isEqualTo(past);
  }

  @ParameterizedTest
  @CsvSource({"SSSSSS, 5, false", "S.S..S..S.., 2, true", "S.S..S..SSS, 4, false"})
  void aFindingAgesOnlyWhileTheMemberHasSymptoms(String checks, long seconds, boolean past) {
    Health health = Health.getDefaultInstance();
    for (int second = 0; second < checks.length(); second++) {
      boolean symptoms = checks.charAt(second) == 'S';
      health = check(symptoms ? Sickness.LEADER_UNREACHABLE : Sickness.NONE, WELL, second);
    }

    assertFinding(health, seconds, past);
  }

  @ParameterizedTest
  @CsvSource({"false, 9", "true, 0"})
  void soDoesAFindingAboutAnotherMember(boolean recovering, long seconds) {
    HealthReport report =
        WELL.toBuilder().setSickness(Sickness.LEADER_UNREACHABLE).setRecovering(recovering).build();
    Health health = Health.getDefaultInstance();
    for (int second = 0; second < 10; second++) {
      health = check(Sickness.NONE, report, second);
    }

    assertFinding(health, seconds, recovering);
  }
}
