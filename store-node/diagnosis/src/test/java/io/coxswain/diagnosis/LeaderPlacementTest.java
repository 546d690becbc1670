package io.coxswain.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coxswain.api.site.Site;
import io.coxswain.api.site.SiteMeasurement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Member 1 leads in the east.
class LeaderPlacementTest {
  private final Patient cluster = new Patient();

  @BeforeEach
  void threeSites() {
    cluster.spreadOverSites(40, 80);
  }

  private void writes(double east, double west) {
    cluster.member(1).setWritesPerSecond(east);
    cluster.member(2).setWritesPerSecond(west);
  }

  private Optional<Long> successorAfter(int seconds) {
    cluster.after(seconds);
    return successorAmong(2L, 3L);
  }

  private Optional<Long> successorAmong(Long... caughtUp) {
    return new LeaderPlacement(cluster.telemetry(), cluster.assessment.getUnfitIdsList())
        .chooseSuccessor(cluster.assessment.getPlacement(), List.of(caughtUp));
  }

  @Test
  void predictsTheLatencyOfEachChoice() {
    writes(1, 3);
    cluster.after(2);
    assertThat(cluster.assessment.getPlacement().getSitesList())
        .extracting(
            SiteMeasurement::getName,
            SiteMeasurement::hasExpectedWriteMillis,
            SiteMeasurement::getExpectedWriteMillis,
            site -> site.getDistances(0).getRoundTripMillis())
        .containsExactly(
            tuple("east", true, 70.0, 80.0),
            tuple("north", false, 0.0, 80.0),
            tuple("west", true, 50.0, 40.0));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 100, true",
    "30, 70, true",
    "40, 60, false",
    "100, 0, false",
    "0, 0.1, true",
    "0, 0.02, false"
  })
  void movesOnlyForAClearGain(double east, double west, boolean moves) {
    writes(east, west);
    assertThat(successorAfter(130)).isEqualTo(moves ? Optional.of(2L) : Optional.empty());
  }

  @Test
  void doesNotMoveBetweenNearSites() {
    cluster.roundTrip(1, 2, 2);
    writes(0, 100);
    assertThat(successorAfter(130)).isEmpty();
  }

  @Test
  void theGainMustLastTwoMinutesWithoutABreak() {
    writes(0, 100);
    assertThat(successorAfter(110)).isEmpty();
    writes(100, 100);
    assertThat(successorAfter(2)).isEmpty();
    writes(0, 100);
    assertThat(successorAfter(110)).isEmpty();
    assertThat(successorAfter(20)).contains(2L);
    assertThat(successorAmong(3L)).as("the target lags").isEmpty();
  }

  @Test
  void aPreferenceOutweighsTheWrites() {
    cluster.site(2, "west", Site.Role.PREFERRED);
    writes(100, 0);
    assertThat(successorAfter(20)).isEmpty();
    assertThat(successorAfter(20)).contains(2L);

    cluster.site(1, "east", Site.Role.PREFERRED);
    cluster.site(2, "west", Site.Role.FULL);
    writes(0, 100);
    assertThat(successorAfter(600)).isEmpty();
  }

  @Test
  void doesNotMoveToAMemberThatIsStartingPausingOrPartlyCutOff() {
    cluster.site(2, "west", Site.Role.PREFERRED);
    cluster.member(2).setSettling(true);
    assertThat(successorAfter(130)).isEmpty();
    cluster.member(2).setSettling(false).setPauses(Patient.recurring(900));
    assertThat(successorAfter(130)).isEmpty();
    cluster.member(2).clearPauses();
    cluster.link(2, 3).setConnected(false);
    assertThat(successorAfter(130)).isEmpty();
    cluster.link(2, 3).setConnected(true);
    assertThat(successorAfter(130)).contains(2L);
  }

  @Test
  void aClusterInOneSiteHasNoPlacement() {
    cluster.site(2, "east", Site.Role.FULL);
    cluster.sites.remove(3L);
    cluster.after(2);
    assertThat(cluster.assessment.hasPlacement()).isFalse();
  }
}
