package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.clients.Clients;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedFaults;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Members of two feature levels, under faults and load. The cluster is bootstrapped with an old member, upgraded, partly rolled back and
/// upgraded again. Its level must stay until somebody raises it, and a raise must fail while one member is old, even one that is down.
final class TwoLevelWorld {
  private static final Duration PHASE = Duration.ofSeconds(40);
  private static final Duration STEP = Duration.ofSeconds(2);
  private static final Duration CALM = Duration.ofSeconds(10);
  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

  private final SimulatedCluster cluster;
  private final SeededRandomness random;

  TwoLevelWorld(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.world().split();
  }

  /// Every twentieth seed.
  static boolean isOf(long seed) {
    return Math.floorMod(seed, 20) == 6;
  }

  void run() {
    bootstrap();
    Clients clients = new Clients(cluster, Clients.CompactedBy.CLIENTS);
    SimulatedFaults faults = new SimulatedFaults(cluster);

    cluster.hosts().forEach(host -> host.restartAt(FeatureLevel.HIGHEST));
    repeat(this::requireLowestLevel);

    SimulatedHost old = cluster.anyHost();
    old.restartAt(FeatureLevel.LOWEST);
    repeat(() -> {
      SimulatedHost other = cluster.anyHost();
      if (other != old && random.chance(0.2)) {
        other.restartAt(random.chance(0.3) ? FeatureLevel.LOWEST : FeatureLevel.HIGHEST);
      }
      askForRaise();
      proposeWithoutAsking();
      requireLowestLevel();
    });

    cluster.hosts().forEach(host -> host.restartAt(FeatureLevel.HIGHEST));
    repeat(this::askForRaise);

    faults.end();
    cluster.run(CALM);
    clients.stop();
    clients.awaitCalm();
    askForRaise();
    cluster.await("every member has the new level and its format", this::isRaised);
    assertThat(cluster.running())
        .map(member -> member.state().appliedMetadata().features().incarnation())
        .containsOnly(
            cluster.running().getFirst().state().appliedMetadata().features().incarnation())
        .doesNotContain(0L);
    clients.judge();
    cluster.count(Mark.LEVEL_RAISED_AFTER_UPGRADE);
  }

  private void bootstrap() {
    List<String> names = NAMES.subList(0, random.chance(0.3) ? 5 : 3);
    String all =
        names.stream()
            .map(name -> name + "=http://" + name + ":2380")
            .collect(Collectors.joining(","));
    for (String name : names) {
      cluster.add(
          name,
          List.of(
              "--snapshot-count=50", "--snapshot-catchup-entries=20", "--initial-cluster=" + all));
    }
    SimulatedHost old = cluster.anyHost();
    for (SimulatedHost host : cluster.hosts()) {
      host.restartAt(
          host == old || random.chance(0.3) ? FeatureLevel.LOWEST : FeatureLevel.HIGHEST);
    }
    cluster.await("the cluster is bootstrapped", cluster::converged);
  }

  private void repeat(Runnable step) {
    for (long turn = 0; turn < PHASE.dividedBy(STEP); turn++) {
      step.run();
      cluster.run(STEP);
      cluster.requireEqualStates();
    }
  }

  private void askForRaise() {
    cluster
        .anyRunning()
        .filter(host -> host.supportedLevel() == FeatureLevel.HIGHEST)
        .ifPresent(host ->
            cluster.call(
                host,
                member ->
                    // It may have been rolled back while the request was on its way.
                    host.supportedLevel() == FeatureLevel.HIGHEST
                        ? member.levels().raise(FeatureLevel.HIGHEST)
                        : new CompletableFuture<>(),
                (_, _) -> {}));
  }

  /// Stands for a feature that forgets to check the level before it proposes its new kind of entry.
  private void proposeWithoutAsking() {
    FeatureLevelChange change =
        FeatureLevelChange.newBuilder().setLevel(FeatureLevel.HIGHEST.number()).build();
    cluster.call(
        cluster.anyHost(),
        member -> member.requests().propose(RequestKind.FEATURE_LEVEL, change),
        (_, _) -> {});
  }

  private void requireLowestLevel() {
    assertThat(cluster.running())
        .as("the level stays while a rollback is promised")
        .allMatch(member -> levelOf(member) == FeatureLevel.LOWEST);
  }

  private boolean isRaised() {
    return cluster.converged()
        && cluster.running().stream()
            .allMatch(member ->
                levelOf(member) == FeatureLevel.HIGHEST
                    && member.levels().localFeatureSupport().getDataFormat()
                        == FeatureLevel.HIGHEST.format());
  }

  private static FeatureLevel levelOf(MemberCore.Running member) {
    return member.state().appliedMetadata().features().level();
  }
}
