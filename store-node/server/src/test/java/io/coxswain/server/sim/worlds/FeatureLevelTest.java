package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.Membership.Change;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FeatureLevelTest {
  private static final Duration A_WHILE = Duration.ofSeconds(20);

  private final SimulatedCluster cluster = new SimulatedCluster(5);

  @Test
  void aNewClusterReachesTheHighestLevelWhenItsLastInitialMemberStarts() {
    List<SimulatedHost> hosts = add("a", "b", "c", "d", "e");
    hosts.subList(0, 4).forEach(SimulatedHost::start);
    cluster.run(A_WHILE);
    assertThat(cluster.leader()).isPresent();
    assertThat(levels()).containsOnly(FeatureLevel.LOWEST);

    hosts.getLast().start();
    cluster.run(A_WHILE);

    assertThat(levels()).hasSize(5).containsOnly(FeatureLevel.HIGHEST);
  }

  @Test
  void anUpgradedClusterKeepsItsLevelUntilEveryMemberAndLearnerSupportsTheRaise() {
    List<SimulatedHost> hosts = add("a", "b", "c");
    hosts.forEach(host -> host.restartAt(FeatureLevel.LOWEST));
    cluster.await("the bootstrap", cluster::converged);
    hosts.subList(0, 2).forEach(host -> host.restartAt(FeatureLevel.HIGHEST));
    cluster.run(A_WHILE);
    assertThatThrownBy(this::raise).hasMessageMatching(".*member c .* supports only level 1;.*");

    hosts.getLast().restartAt(FeatureLevel.HIGHEST);
    cluster.run(A_WHILE);
    SimulatedHost learner =
        cluster.add(
            "d", List.of("--initial-cluster-state=existing", initialCluster("a", "b", "c", "d")));
    Change add = new Change.Add(List.of(learner.peerUrl()), true);
    var _ = call(member -> member.membership().change(add, OptionalLong.empty()));
    assertThatThrownBy(this::raise).hasMessageContaining("does not respond");

    learner.restartAt(FeatureLevel.LOWEST);
    cluster.run(A_WHILE);
    assertThatThrownBy(this::raise).hasMessageMatching(".*member d .* supports only level 1;.*");

    learner.restartAt(FeatureLevel.HIGHEST);
    cluster.run(A_WHILE);
    assertThat(levels()).containsOnly(FeatureLevel.LOWEST);
    assertThat(raise()).isEqualTo(FeatureLevel.HIGHEST);

    learner.kill();
    assertThat(raise()).as("a repeated raise asks nobody").isEqualTo(FeatureLevel.HIGHEST);
  }

  @Test
  void aNewClusterReachesTheHighestLevelAlthoughAMemberJoinsFirst() {
    List<SimulatedHost> hosts = add("a", "b", "c", "d", "e");
    hosts.subList(0, 4).forEach(SimulatedHost::start);
    cluster.run(A_WHILE);
    join("f");
    assertThat(levels()).hasSize(5).containsOnly(FeatureLevel.LOWEST);

    hosts.getLast().start();
    cluster.run(A_WHILE);

    assertThat(levels()).hasSize(6).containsOnly(FeatureLevel.HIGHEST);
  }

  @Test
  void aMemberThatJoinsCanBeRolledBackIfAnotherOneCan() {
    List<SimulatedHost> hosts = add("a", "b", "c");
    hosts.getLast().restartAt(FeatureLevel.LOWEST);
    hosts.forEach(SimulatedHost::start);
    cluster.run(A_WHILE);

    SimulatedHost joined = join("d");

    assertThat(joined.core().orElseThrow().levels().localFeatureSupport().getDataFormat())
        .isEqualTo(FeatureLevel.LOWEST.format());
  }

  private SimulatedHost join(String name) {
    SimulatedHost host =
        cluster.add(
            name, List.of("--initial-cluster-state=existing", initialCluster("a", "b", "c", name)));
    Change add = new Change.Add(List.of(host.peerUrl()), true);
    var _ = call(member -> member.membership().change(add, OptionalLong.empty()));
    host.start();
    cluster.run(A_WHILE);
    return host;
  }

  private FeatureLevel raise() {
    return call(member -> member.levels().raise(FeatureLevel.HIGHEST));
  }

  private <T> T call(Function<MemberCore.Running, CompletableFuture<T>> request) {
    CompletableFuture<T> response = request.apply(cluster.running().getFirst());
    cluster.await("a response", response::isDone);
    return response.join();
  }

  private List<FeatureLevel> levels() {
    return cluster.running().stream()
        .map(member -> member.state().appliedMetadata().features().level())
        .toList();
  }

  private List<SimulatedHost> add(String... names) {
    for (String name : names) {
      cluster.add(name, List.of(initialCluster(names)));
    }
    return cluster.hosts();
  }

  private static String initialCluster(String... names) {
    return List.of(names).stream()
        .map(name -> name + "=http://" + name + ":2380")
        .collect(Collectors.joining(",", "--initial-cluster=", ""));
  }
}
