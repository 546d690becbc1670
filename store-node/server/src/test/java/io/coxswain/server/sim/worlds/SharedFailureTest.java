package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.Health;
import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Events in which sending clients elsewhere or moving leadership would only do harm.
@ParameterizedClass
@MethodSource("seeds")
class SharedFailureTest {

  private final HealthCluster world;
  private final SimulatedHost leader;
  private final List<SimulatedHost> followers;
  private final long term;

  static LongStream seeds() {
    return Seeds.asked(Seeds.EXHAUSTIVE ? 6 : 1);
  }

  SharedFailureTest(long seed) {
    world = new HealthCluster(seed, seed % 2 == 0 ? 3 : 5, 1000);
    leader = world.leader();
    followers = world.others(leader);
    term = world.term();
  }

  private void assertUndisturbed() {
    assertThat(world.everSick).as("members that were ever sick").isEmpty();
    assertThat(world.term()).as("the term").isEqualTo(term);
  }

  @Test
  void anElectionMakesNoFollowerSick() {
    checkElection();
  }

  void checkElection() {
    world.use(Duration.ofSeconds(1));
    TunedCluster.pause(leader, 10_000);
    world.use(Duration.ofSeconds(8));

    assertThat(world.everSick).isEmpty();
    assertThat(HealthCluster.causes(followers.getFirst())).containsExactly("MemberUnreachable");
  }

  @Test
  void aFollowerThatRestartsOrPausesMovesNoLeadership() {
    followers.getFirst().kill();
    world.use(Duration.ofSeconds(5));
    followers.getFirst().start();
    world.use(Duration.ofSeconds(10));
    TunedCluster.pause(followers.getLast(), 4000);
    world.use(Duration.ofSeconds(12));

    assertThat(world.term()).isEqualTo(term);
    assertThat(world.everSick).doesNotContain(leader.name());
    assertThat(HealthCluster.causes(leader)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"wal", "applier"})
  void aStallOfAQuorumMakesNobodySickAndCausesNoElection(String lane) {
    followers.forEach(host -> host.life().orElseThrow().lanes.stall(lane, 8_000_000_000L));
    world.use(Duration.ofMillis(7900));
    assertThat(HealthCluster.causes(leader).contains("WritesStalled"))
        .isEqualTo(lane.equals("wal"));
    world.use(Duration.ofSeconds(4));

    assertUndisturbed();
  }

  @Test
  void aWrongMtuEverywhereKeepsTheLeaderAndReads() {
    checkWrongMtuEverywhere();
  }

  void checkWrongMtuEverywhere() {
    for (SimulatedHost host : world.cluster.hosts()) {
      PartialFault.MTU_OUTGOING.inject(world.cluster.network(), host, world.others(host));
    }
    world.use(Duration.ofSeconds(25));

    assertUndisturbed();
    assertThat(world.failedReads).isEmpty();
    assertThat(HealthCluster.causes(leader)).contains("WrongMtu", "WritesStalled");
  }

  @Test
  void startupIsCompleteOnceAMemberHasReachedEveryVoter() {
    SimulatedHost restarted = followers.getFirst();
    SimulatedHost absent = followers.getLast();
    absent.kill();
    restarted.kill();
    restarted.start();
    world.cluster.run(Duration.ofSeconds(10));

    assertThat(HealthCluster.health(restarted).getStartupComplete()).isFalse();
    assertThat(HealthCluster.health(leader).getStartupComplete()).isTrue();

    absent.start();
    world.use(Duration.ofSeconds(5));

    assertThat(HealthCluster.health(restarted).getStartupComplete()).isTrue();
  }

  @Test
  void aWrongMtuOnAnIdleClusterIsOnlyNamed() {
    String from = followers.getFirst().name();
    world.cluster.network().mtu().dropLargePackets(from, leader.name());
    world.cluster.run(Duration.ofSeconds(20));

    assertThat(world.sick()).isEmpty();
    assertThat(world.term()).isEqualTo(term);
    assertThat(HealthCluster.causes(leader)).containsExactly("WrongMtu");
    Finding finding = HealthCluster.health(leader).getFindings(0);
    assertThat(finding.getCulprit()).isEqualTo(from + " to " + leader.name());
    assertThat(finding.getRemedy()).contains("lower the MTU");
  }

  @Test
  void theSurvivorOfALostQuorumIsReadyAsSoonAsTheQuorumIsBack() {
    followers.forEach(SimulatedHost::kill);
    world.cluster.run(Duration.ofSeconds(10));
    assertThat(HealthCluster.health(leader).getSickness()).isEqualTo(Health.Sickness.ISOLATED);
    assertThat(HealthCluster.health(leader).getLeaderWorks()).isFalse();

    followers.forEach(SimulatedHost::start);
    world.cluster.await("a working leader", () -> HealthCluster.health(leader).getLeaderWorks());

    assertThat(world.sick()).isEmpty();
    assertThat(HealthCluster.health(leader).getRecovering()).isFalse();
  }
}
