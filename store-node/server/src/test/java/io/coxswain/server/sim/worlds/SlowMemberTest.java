package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.raft.MemberId;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Faults that let a member answer late, or only at times.
@ParameterizedClass
@MethodSource("seeds")
class SlowMemberTest {
  private static final Duration STEP = Duration.ofMillis(100);

  private final HealthCluster world;
  private final SimulatedHost leader;
  private final SimulatedHost follower;

  static LongStream seeds() {
    return Seeds.asked(Seeds.EXHAUSTIVE ? 6 : 1);
  }

  SlowMemberTest(long seed) {
    world = new HealthCluster(seed, seed % 2 == 0 ? 3 : 5, 300);
    leader = world.leader();
    follower = world.others(leader).getFirst();
  }

  private static MemberCore.Running core(SimulatedHost host) {
    return host.core().orElseThrow();
  }

  private static boolean isReady(SimulatedHost host) {
    Health health = HealthCluster.health(host);
    return health.getSickness() == Sickness.NONE && !health.getRecovering();
  }

  /// Runs the application, and returns the follower's health after each step.
  private List<Health> observe(int steps) {
    List<Health> seen = new ArrayList<>();
    for (int i = 0; i < steps; i++) {
      world.use(STEP);
      seen.add(HealthCluster.health(follower));
    }
    return seen;
  }

  @ParameterizedTest
  @ValueSource(longs = {1200, 2000, 3000})
  void aSlowDiskMakesItsMemberSteadilySickButNotStalled(long fsyncMillis) {
    List<Health> seen = new ArrayList<>();
    while (seen.size() < 230) {
      TunedCluster.stallLog(follower, fsyncMillis - 1);
      seen.addAll(observe((int) (fsyncMillis / STEP.toMillis())));
    }

    assertThat(seen.subList(80, seen.size()))
        .filteredOn(health -> health.getSickness() == Sickness.NONE || health.getStalled())
        .isEmpty();
  }

  @Test
  void aMemberWithAHungDiskIsStalledAndHoldsItsWritesUntilTheDiskMoves() {
    TunedCluster.stallLog(follower, 5000);
    assertThat(observe(40).getLast().getStalled()).isTrue();

    world.cluster.run(STEP);
    long before = core(leader).state().currentRevision();
    var put = TunedCluster.put(core(follower));
    world.cluster.run(Duration.ofMillis(500));
    assertThat(core(leader).state().currentRevision()).isEqualTo(before);

    world.cluster.await("the held write", put::isDone);
    assertThat(put).isCompleted();
  }

  @Test
  void someMemberIsReadyWhileTheDisksStallInTurn() {
    for (int turn = 0; turn < 10; turn++) {
      List<SimulatedHost> hosts = List.copyOf(world.cluster.hosts());
      TunedCluster.stallLog(hosts.get(turn % hosts.size()), 1700);
      for (int step = 0; step < 17; step++) {
        world.use(STEP);
        assertThat(hosts).anyMatch(SlowMemberTest::isReady);
      }
    }
    assertThat(world.everSick).hasSameSizeAs(world.cluster.hosts());
  }

  private void starve(List<SimulatedHost> hosts, int times) {
    for (int i = 0; i < times; i++) {
      hosts.forEach(host -> TunedCluster.pause(host, 900));
      world.use(Duration.ofSeconds(1));
    }
  }

  @Test
  void aStarvedMemberIsSickUntilItRunsAgain() {
    starve(List.of(follower), 6);
    for (int i = 0; i < 10; i++) {
      assertThat(HealthCluster.health(follower).getSickness()).isEqualTo(Sickness.STARVED);
      starve(List.of(follower), 1);
    }
    assertThat(world.everSick).containsExactly(follower.name());

    world.use(Duration.ofSeconds(10));
    assertThat(isReady(follower)).isTrue();
  }

  @Test
  void noMemberIsStarvedIfAllAre() {
    for (int i = 0; i < 15; i++) {
      starve(List.copyOf(world.cluster.hosts()), 1);
      assertThat(world.cluster.hosts())
          .noneMatch(host -> HealthCluster.health(host).getSickness() == Sickness.STARVED);
    }
  }

  @Test
  void aStoppingLeaderPassesOverASickMemberWithACompleteLog() {
    List<SimulatedHost> followers = world.others(leader);
    for (SimulatedHost sick : List.of(followers.getFirst(), followers.getLast())) {
      sick.life().orElseThrow().lanes.stall("applier", Duration.ofSeconds(4).toNanos());
      world.use(Duration.ofSeconds(3));
      var status = core(leader).leadership().raftStatus();
      world.cluster.await("the status", status::isDone);

      assertThat(status.join().successors().getLast().getKey()).isEqualTo(core(sick).memberId());
      assertThat(status.join().bestTransferee(MemberId.NONE).orElseThrow())
          .isNotEqualTo(core(sick).memberId());
      world.use(Duration.ofSeconds(6));
    }
  }
}
