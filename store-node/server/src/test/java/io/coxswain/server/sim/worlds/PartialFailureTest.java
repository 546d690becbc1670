package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The liveness invariant: while a healthy, connected quorum exists, every member that does not say it is sick serves writes and reads.
///
/// Consecutive seeds go through each fault at a leader and at a follower, then with five members, and then with shorter timeouts.
class PartialFailureTest {

  private static final List<PartialFault> FAULTS = List.of(PartialFault.values());
  private static final int CASES = 2 * FAULTS.size();
  private static final List<Integer> ELECTION_MILLIS = List.of(1000, 500, 300);

  /// For the mutation tests.
  public static final class Door implements LongConsumer {
    @Override
    public void accept(long seed) {
      new PartialFailureTest().requestsSucceedSoonAfterAFaultAndLeadershipThenStays(seed);
      new SharedFailureTest(seed).checkElection();
      new SharedFailureTest(seed).checkWrongMtuEverywhere();
    }
  }

  static LongStream seeds() {
    return Seeds.asked(Seeds.EXHAUSTIVE ? 6 * CASES : CASES);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void requestsSucceedSoonAfterAFaultAndLeadershipThenStays(long seed) {
    PartialFault fault = FAULTS.get((int) (seed % CASES / 2));
    boolean atLeader = seed % 2 == 0;
    int size = seed / CASES % 2 == 0 ? 3 : 5;
    long election = ELECTION_MILLIS.get((int) (seed / CASES / 2 % ELECTION_MILLIS.size()));
    HealthCluster world = new HealthCluster(seed, size, election);
    try {
      check(world, fault, atLeader, Duration.ofMillis(2 * election + 1000));
    } catch (AssertionError failure) {
      throw new AssertionError(
          "seed %d: %s at a %s of %d members, election timeout %d ms%n%s"
              .formatted(
                  seed,
                  fault,
                  atLeader ? "leader" : "follower",
                  size,
                  election,
                  world.cluster.events()),
          failure);
    }
  }

  private static void check(
      HealthCluster world, PartialFault fault, boolean atLeader, Duration allowed) {
    SimulatedHost leader = world.leader();
    SimulatedHost faulty = atLeader ? leader : world.others(leader).getFirst();
    List<SimulatedHost> others =
        world.others(faulty).stream().sorted(Comparator.comparing(host -> host != leader)).toList();
    long faultNanos = world.cluster.world().nowNanos();

    fault.inject(world.cluster.network(), faulty, others);
    world.use(Duration.ofSeconds(5));
    long term = world.term();
    world.use(PartialFault.DURATION.minusSeconds(6));

    assertThat(HealthCluster.causes(faulty)).contains(fault.cause);
    assertThat(HealthCluster.causes(world.leader())).as("the leader's findings").isNotEmpty();
    if (fault.isOfOneLink()) {
      assertThat(world.sick()).as("sick members").isEmpty();
      assertThat(HealthCluster.health(world.leader()).getIneligibleIdsList())
          .containsExactlyInAnyOrder(id(faulty), id(others.getFirst()));
    } else {
      assertThat(world.sick()).as("sick members").containsExactly(faulty.name());
      assertThat(world.everSick).as("members that were ever sick").containsExactly(faulty.name());
    }

    world.cluster.network().heal();
    world.use(Duration.ofSeconds(15));

    assertThat(world.term()).as("the term").isEqualTo(term);
    for (List<Long> failed : List.of(world.failedPuts, world.failedReads)) {
      assertThat(failed.stream().map(start -> Duration.ofNanos(start - faultNanos)))
          .as("the starts of failed requests")
          .allMatch(start -> start.compareTo(allowed) <= 0)
          .hasSizeLessThanOrEqualTo(fault.isOfOneLink() ? 0 : 15);
    }
    for (SimulatedHost host : world.cluster.hosts()) {
      assertThat(HealthCluster.causes(host)).as("findings after the repair").isEmpty();
      assertThat(HealthCluster.health(host).getRecovering()).isFalse();
    }
  }

  private static long id(SimulatedHost host) {
    return host.core().orElseThrow().memberId();
  }
}
