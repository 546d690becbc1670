package io.coxswain.server.sim.worlds;

import io.coxswain.server.sim.Seeds;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs [LeaseWorld] with each fault.
class LeaseInvariantsTest {

  /// For the mutation tests.
  public static final class Door implements LongConsumer {
    @Override
    public void accept(long seed) {
      new LeaseWorld(seed).run();
    }
  }

  static LongStream seeds() {
    return Seeds.asked((Seeds.EXHAUSTIVE ? 20 : 2) * LeaseWorld.FAULTS.size());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void renewedLeasesLiveAndAbandonedOnesExpireWhileDisksStallAndLeadershipMoves(long seed) {
    new LeaseWorld(seed).run();
  }
}
