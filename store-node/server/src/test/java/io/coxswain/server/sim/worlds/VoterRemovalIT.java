package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.Membership.Change;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Removes a voter that the quorum needs: one of two, or one of four while another is down. The
/// leader or a follower is removed, and either gets the request.
class VoterRemovalIT {
  record Case(int voters, boolean removesLeader, boolean asksLeader) {}

  static Stream<Case> cases() {
    return Stream.of(2, 4)
        .flatMap(voters ->
            Stream.of(
                new Case(voters, true, true),
                new Case(voters, true, false),
                new Case(voters, false, true),
                new Case(voters, false, false)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void theRemovalSucceeds(Case given) {
    Removal removal = new Removal(given);

    removal.cluster.await("the removed member to exit", () -> removal.leaving.core().isEmpty());
    removal.cluster.await("the end of the request", removal.response::isDone);

    SimulatedHost leader = removal.cluster.leader().orElseThrow();
    assertThat(leader).isIn(removal.staying);
    assertThat(leader.core().orElseThrow().membership().current().members())
        .hasSize(given.voters - 1);
    // A simulated member exits before it responds. MembershipProcessesIT checks that response.
    if (given.removesLeader != given.asksLeader) {
      assertThat(removal.response).isCompletedWithValue(given.voters - 1);
    }
  }

  /// The removed member is stopped permanently as soon as its client is told of the removal.
  @ParameterizedTest
  @MethodSource("cases")
  void theOtherVotersMayLosePowerAtAnyStep(Case given) {
    int steps = 0;
    for (boolean over = false; !over; steps += given.voters - 1) {
      Removal removal = new Removal(given);
      for (int i = 0; i < steps; i++) {
        removal.cluster.world().step();
      }
      over = removal.leaving.core().isEmpty();
      assertThat(steps).as("steps of a removal").isLessThan(1000);

      for (SimulatedHost host : removal.staying) {
        host.kill();
        host.disk().crash();
      }
      removal.cluster.run(Duration.ofSeconds(1));
      if (removal.response.getNow(0) > 0) {
        removal.leaving.goForGood();
      }
      removal.staying.forEach(SimulatedHost::start);

      assertThat(removal.cluster.runUntil(Duration.ofSeconds(30), removal::stayingVotersAgree))
          .as("a quorum after a power loss at step %d:%n%s", steps, removal.cluster.events())
          .isTrue();
    }
    assertThat(steps).isGreaterThan(5);
  }

  private static final class Removal {
    final SimulatedCluster cluster = new SimulatedCluster(7);
    final SimulatedHost leaving;

    /// The running voters that are not removed.
    final List<SimulatedHost> staying;

    /// The number of members in the response, or -1 after an error.
    final CompletableFuture<Integer> response = new CompletableFuture<>();

    Removal(Case given) {
      start(List.of("a", "b", "c", "d").subList(0, given.voters));
      SimulatedHost leader = cluster.leader().orElseThrow();
      List<SimulatedHost> followers =
          cluster.hosts().stream().filter(host -> host != leader).toList();
      followers.stream().skip(given.voters / 2).forEach(SimulatedHost::kill);
      SimulatedHost follower = followers.getFirst();
      leaving = given.removesLeader ? leader : follower;
      staying =
          cluster.hosts().stream()
              .filter(host -> host != leaving && host.core().isPresent())
              .toList();
      leaving.mayHandOver(Duration.ofDays(1));
      Change change = new Change.Remove(leaving.core().orElseThrow().memberId());
      cluster.call(
          given.asksLeader ? leader : follower,
          member -> member.membership().change(change, OptionalLong.empty()),
          (result, _) -> response.complete(result == null ? -1 : result.after().members().size()));
    }

    private void start(List<String> names) {
      String members =
          names.stream().map("%1$s=http://%1$s:2380"::formatted).collect(Collectors.joining(","));
      for (String name : names) {
        cluster
            .add(name, List.of("--initial-cluster=" + members, "--strict-reconfig-check=false"))
            .start();
      }
      cluster.await("a leader", cluster::converged);
      cluster.run(Duration.ofSeconds(1));
    }

    /// Whether they all follow one leader, and have applied its commit index.
    boolean stayingVotersAgree() {
      return cluster
          .leader()
          .flatMap(SimulatedHost::core)
          .filter(leader ->
              staying.stream()
                  .map(SimulatedHost::core)
                  .allMatch(core -> core.filter(member -> follows(member, leader)).isPresent()))
          .isPresent();
    }

    private static boolean follows(MemberCore.Running member, MemberCore.Running leader) {
      return member.consensus().view().leader() == leader.memberId()
          && member.state().appliedMetadata().index() == leader.consensus().view().commit();
    }
  }
}
