package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.Membership.Change;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One of two voters is removed. Either of them may be the leader, and either may get the request.
class TwoVotersIT {
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void theRemovalSucceeds(boolean removesLeader, boolean asksLeader) {
    Removal removal = new Removal(removesLeader, asksLeader);

    removal.cluster.await("the removed member to exit", () -> removal.leaving.core().isEmpty());
    removal.cluster.await("the end of the request", removal.response::isDone);

    assertThat(removal.cluster.leader()).contains(removal.staying);
    assertThat(removal.staying.core().orElseThrow().membership().current().members()).hasSize(1);
    // A simulated member exits before it responds. MembershipProcessesIT checks that response.
    if (removesLeader != asksLeader) {
      assertThat(removal.response).isCompletedWithValue(1);
    }
  }

  /// The removed member is stopped permanently as soon as its client is told of the removal.
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void theOtherVoterMayLosePowerAtAnyStep(boolean removesLeader, boolean asksLeader) {
    int steps = 0;
    for (boolean over = false; !over; steps++) {
      Removal removal = new Removal(removesLeader, asksLeader);
      for (int i = 0; i < steps; i++) {
        removal.cluster.world().step();
      }
      over = removal.leaving.core().isEmpty();
      assertThat(steps).as("steps of a removal").isLessThan(1000);

      removal.staying.kill();
      removal.staying.disk().crash();
      removal.cluster.run(Duration.ofSeconds(1));
      if (removal.response.getNow(0) == 1) {
        removal.leaving.goForGood();
      }
      removal.staying.start();

      assertThat(removal.cluster.runUntil(Duration.ofSeconds(30), removal.cluster::converged))
          .as("a quorum after a power loss at step %d:%n%s", steps, removal.cluster.events())
          .isTrue();
    }
    assertThat(steps).isGreaterThan(5);
  }

  private static final class Removal {
    final SimulatedCluster cluster = new SimulatedCluster(7);
    final SimulatedHost leaving;
    final SimulatedHost staying;

    /// The number of members in the response, or -1 after an error.
    final CompletableFuture<Integer> response = new CompletableFuture<>();

    Removal(boolean removesLeader, boolean asksLeader) {
      for (String name : List.of("a", "b")) {
        cluster
            .add(
                name,
                List.of(
                    "--initial-cluster=a=http://a:2380,b=http://b:2380",
                    "--strict-reconfig-check=false"))
            .start();
      }
      cluster.await("a leader", cluster::converged);
      cluster.run(Duration.ofSeconds(1));
      SimulatedHost leader = cluster.leader().orElseThrow();
      SimulatedHost follower = cluster.host(leader.name().equals("a") ? "b" : "a").orElseThrow();
      leaving = removesLeader ? leader : follower;
      staying = removesLeader ? follower : leader;
      leaving.mayHandOver(Duration.ofDays(1));
      Change change = new Change.Remove(leaving.core().orElseThrow().memberId());
      cluster.call(
          asksLeader ? leader : follower,
          member -> member.membership().change(change, OptionalLong.empty()),
          (result, _) -> response.complete(result == null ? -1 : result.after().members().size()));
    }
  }
}
