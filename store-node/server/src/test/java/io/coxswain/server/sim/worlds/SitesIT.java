package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.clients.Clients;
import io.coxswain.server.sim.clients.Clients.CompactedBy;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whole members in three sites, in simulated time.
class SitesIT {
  static LongStream seeds() {
    return Seeds.asked(2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void writesResumeAfterAtMostOneElectionWhenAnySiteIsCutOff(long seed) {
    SiteCluster sites = new SiteCluster(seed);
    Clients clients = new Clients(sites.cluster, CompactedBy.CLIENTS);
    assertThat(sites.electionMillis())
        .as("ten round trips of the full sites")
        .isBetween(400L, 500L);
    assertThat(sites.leading().tuner().assessment().getFindingsList()).isEmpty();

    loseAndRegain(sites, "north", sites.leadingSite());
    loseAndRegain(sites, sites.followingSite(), sites.leadingSite());
    loseAndRegain(sites, sites.leadingSite(), sites.followingSite());

    clients.stop();
    clients.awaitCalm();
    clients.judge();
  }

  /// The five voters' timers have one slot each after the election timeout. The lost site can hold
  /// the first two, so the election starts by the end of the third. Four round trips to the
  /// tie-breaker follow, and the last heartbeat took half a round trip between the full sites.
  private static long failoverMillisMax(long electionMillis) {
    return electionMillis + 3 * electionMillis / 5 + 4 * 80 + 40 / 2;
  }

  private static void loseAndRegain(SiteCluster sites, String lost, String writing) {
    long electionMillis = sites.electionMillis();
    boolean losesLeader = lost.equals(sites.leadingSite());
    long term = sites.term();
    sites.writeOneAtATimeIn(writing);
    sites.seconds(1);
    sites.cutOff(lost);
    sites.seconds(5);
    assertThat(sites.longestGapMillis())
        .as("without %s", lost)
        .isLessThan(losesLeader ? failoverMillisMax(electionMillis) : electionMillis);
    assertThat(sites.term()).isEqualTo(losesLeader ? term + 1 : term);
    assertThat(sites.leadingSite()).isEqualTo(writing);
    sites.stopWriting();
    sites.connect();
    sites.seconds(10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theLeaderFollowsTheWritersAndThenStays(long seed) {
    SiteCluster sites = new SiteCluster(seed);
    sites.writeIn(sites.leadingSite(), 50);
    sites.seconds(20);

    String target = sites.followingSite();
    sites.writeIn(target, 1000);
    assertThat(
            sites.cluster.runUntil(Duration.ofMinutes(5), () -> sites.leadingSite().equals(target)))
        .isTrue();
    long term = sites.term();
    sites.seconds(300);
    assertThat(sites.term()).isEqualTo(term);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anElectedTieBreakerTransfersLeadershipEachTime(long seed) {
    SiteCluster sites = new SiteCluster(seed);
    MemberCore.Running tieBreaker = sites.host("north0").core().orElseThrow();
    for (int i = 0; i < 3; i++) {
      long term = sites.term();
      sites.cluster.leader().orElseThrow().mayHandOver(Duration.ofSeconds(5));
      var _ = sites.leading().leadership().transferTo(tieBreaker.memberId());
      sites.seconds(2);
      assertThat(sites.term()).isEqualTo(term + 2);
      assertThat(sites.leadingSite()).isIn("east", "west");
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theMemberListKeepsTheSiteOfAMemberThatIsDownAndFollowsNewFlags(long seed) {
    SiteCluster sites = new SiteCluster(seed);
    sites.host("north0").kill();
    sites.host("west1").restartWith(List.of("--site=south", "--site-role=preferred"));
    assertThat(
            sites.cluster.runUntil(
                Duration.ofMinutes(3),
                () -> sites.cluster.leader().filter(sites.host("west1")::equals).isPresent()))
        .isTrue();
    assertThat(sites.leading().membership().current().members())
        .extracting(
            Member::name, member -> member.site().getName(), member -> member.clientUrls().size())
        .contains(
            tuple("north0", "north", 0), tuple("west1", "south", 1), tuple("east0", "east", 1));
  }
}
