package io.coxswain.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.site.Site;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TieBreakerTest {
  private final Patient cluster = new Patient();

  @BeforeEach
  void twoSitesAndAFarTieBreaker() {
    cluster.spreadOverSites(30, 200);
    cluster.tune();
  }

  @Test
  void setsNoTimeoutAndCausesNoFindingWhileTheOthersFormAQuorum() {
    assertThat(cluster.after(600)).isEmpty();
    assertThat(cluster.timing.electionMillis()).isLessThanOrEqualTo(500);
    assertThat(cluster.assessment.getLeftOutIdsList()).containsExactly(3L);
    assertThat(cluster.assessment.getUnfitIdsList()).isEmpty();
  }

  @Test
  void setsTheTimeoutOnceTheQuorumNeedsIt() {
    cluster.after(600);
    cluster.link(1, 2).setConnected(false).setHeard(false);
    cluster.after(30);
    assertThat(cluster.timing.electionMillis()).isGreaterThanOrEqualTo(2000);
    assertThat(cluster.assessment.getLeftOutIdsList()).isEmpty();
  }

  @Test
  void transfersToAFitVoterThenToAPreferredOneAndLastToAnUnfitOne() {
    cluster.site(2, "west", Site.Role.PREFERRED);
    ClusterTelemetry seen = cluster.telemetry();
    List<Long> both = List.of(1L, 2L);
    assertThat(LeaderEligibility.successorOfTieBreaker(seen, List.of(), both)).contains(2L);
    assertThat(LeaderEligibility.successorOfTieBreaker(seen, List.of(2L), both)).contains(1L);
    assertThat(LeaderEligibility.successorOfTieBreaker(seen, both, List.of(1L))).contains(1L);
    assertThat(LeaderEligibility.successorOfTieBreaker(seen, List.of(), List.of(3L))).isEmpty();
  }
}
