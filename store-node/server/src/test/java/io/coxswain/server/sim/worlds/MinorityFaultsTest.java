package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.sim.DiskTrouble;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.cluster.SimulatedLife;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The isolation invariant: whatever happens to the disk, memory or data of a minority of the voters
/// and of a learner, the majority keeps committing and stays ready.
///
/// The exceptions are not injected: a wrong hash (CORRUPT), the quota, and a voter's memory for keys.
class MinorityFaultsTest {
  private static final int ROUNDS = 3;
  private static final Duration ROUND = Duration.ofSeconds(12);

  /// A fault of the leader may cost a failover. No request that starts later may fail.
  private static final Duration FAILOVER = Duration.ofSeconds(4);

  private enum Fault {
    DISK_LOW,
    DISK_FULL,
    NO_FREE_BYTE,
    NO_FREE_INODE,
    RESTART_ON_FULL_DISK,
    SPACE_RETURNS,
    DISK_HANGS,
    FSYNC_FAILS,
    READS_FAIL,
    BITS_FLIP,
    DISK_LOST,
    APPLIER_HANGS,
    OOM_KILL,
    KEYS_FILL_MEMORY
  }

  static LongStream seeds() {
    return Seeds.asked(Seeds.EXHAUSTIVE ? 4 * Fault.values().length : Fault.values().length);
  }

  /// Consecutive seeds start with each fault, first with three voters and then with five.
  @ParameterizedTest
  @MethodSource("seeds")
  void theMajorityKeepsCommitting(long seed) {
    List<Fault> faults = List.of(Fault.values());
    int size = seed / faults.size() % 2 == 0 ? 3 : 5;
    HealthCluster world =
        new HealthCluster(seed, size, 300, "--snapshot-count=60", "--snapshot-catchup-entries=20");
    SeededRandomness random = world.cluster.world().split();
    List<SimulatedHost> majority = new ArrayList<>(world.others(world.leader()));
    majority.add(random.chance(0.5) ? 0 : majority.size(), world.leader());
    List<SimulatedHost> minority = new ArrayList<>();
    while (minority.size() < size / 2) {
      minority.add(majority.removeFirst());
    }
    SimulatedHost learner = world.addLearner();
    minority.add(learner);
    world.useRealisticDisks();
    world.useOnly(majority);

    List<String> injected = new ArrayList<>();
    try {
      for (int round = 0; round < ROUNDS; round++) {
        for (SimulatedHost host : minority) {
          Fault fault =
              round == 0 ? faults.get((int) (seed % faults.size())) : random.oneOf(faults);
          injected.add(fault + " on " + host.name());
          host.start();
          if (fault != Fault.KEYS_FILL_MEMORY || host == learner) {
            inject(fault, host, random);
          }
        }
        requireProgress(world, majority);
      }
    } catch (AssertionError failure) {
      throw new AssertionError(
          "seed %d: %s%n%s".formatted(seed, injected, world.cluster.events()), failure);
    }
  }

  private static void inject(Fault fault, SimulatedHost host, SeededRandomness random) {
    DiskTrouble disk = host.disk().trouble();
    long hang = ROUND.toNanos() - 1;
    switch (fault) {
      case DISK_LOW -> disk.limitFreeBytes(FullDiskTest.MARGIN - 1);
      case DISK_FULL -> disk.limitFreeBytes(random.below(FullDiskTest.MARGIN / 4));
      case NO_FREE_BYTE -> disk.limitFreeBytes(0);
      case NO_FREE_INODE -> {
        disk.limitFreeBytes(0);
        disk.refuseNewFiles(true);
      }
      case RESTART_ON_FULL_DISK -> {
        host.kill();
        disk.limitFreeBytes(random.below(2) * random.below(FullDiskTest.MARGIN));
        host.start();
      }
      case SPACE_RETURNS -> disk.limitFreeBytes(FullDiskTest.PLENTY);
      case DISK_HANGS -> host.life().ifPresent(life -> life.lanes.stall("wal", hang));
      case FSYNC_FAILS -> disk.failSyncsAfter(random.below(8));
      case READS_FAIL -> disk.failReadsAfter(0);
      case BITS_FLIP -> {
        host.kill();
        host.rot().begin(1);
        host.rot().flipSomewhere("member");
        host.start();
      }
      case DISK_LOST -> {
        host.wipe();
        host.start();
      }
      case APPLIER_HANGS -> host.life().ifPresent(life -> life.lanes.stall("applier", hang));
      case OOM_KILL -> host.kill();
      case KEYS_FILL_MEMORY -> host.life().ifPresent(MinorityFaultsTest::fillKeyMemory);
    }
  }

  private static void fillKeyMemory(SimulatedLife life) {
    life.memory.setUsageSupplier(Share.KEY_INDEX, () -> life.memory.bytesMax(Share.KEY_INDEX));
  }

  /// A fault can strike long after its injection, as when a disk has filled. Failures are therefore
  /// measured from the first one of the round.
  private static void requireProgress(HealthCluster world, List<SimulatedHost> majority) {
    SimulatedCluster cluster = world.cluster;
    world.failedPuts.clear();
    world.failedReads.clear();
    for (int second = 0; second < ROUND.toSeconds(); second++) {
      world.use(Duration.ofSeconds(1));
      for (SimulatedHost host : majority) {
        assertThat(host.core().orElseThrow().state().alarms()).isEmpty();
        assertThat(host.core().orElseThrow().space().quorumLacksSpace()).isFalse();
      }
    }
    cluster.run(FAILOVER);
    for (List<Long> failed : List.of(world.failedPuts, world.failedReads)) {
      assertThat(failed).allMatch(start -> start - failed.getFirst() <= FAILOVER.toNanos());
    }
    assertThat(world.sick())
        .doesNotContainAnyElementsOf(majority.stream().map(SimulatedHost::name).toList());
  }
}
