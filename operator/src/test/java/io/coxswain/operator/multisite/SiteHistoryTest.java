package io.coxswain.operator.multisite;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.model.Tier;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Random histories of three sites; `operator/histories --sites` runs as many as you like.
public class SiteHistoryTest {
  /// So many histories reach every [RarePath].
  private static final int THOROUGH = 40;

  /// For the mutation tests.
  public static final class Door implements LongConsumer {
    @Override
    public void accept(long seed) {
      var _ = SiteHistory.run(seed);
    }
  }

  @Test
  void theInvariantsHoldAndAllSitesBecomeReady() {
    Long one = Long.getLong("coxswain.seed");
    int count = Integer.getInteger("coxswain.seeds", Tier.choose(2, THOROUGH));
    Set<RarePath> reached = EnumSet.noneOf(RarePath.class);

    (one == null ? LongStream.rangeClosed(1, count) : LongStream.of(one))
        .forEach(seed -> reached.addAll(run(seed)));

    if (one == null) {
      assertThat(reached)
          .containsAll(
              count >= THOROUGH
                  ? EnumSet.allOf(RarePath.class)
                  : EnumSet.of(RarePath.CONTENDED_TURN, RarePath.DRAIN_ALLOWED));
    }
  }

  private static Set<RarePath> run(long seed) {
    try {
      return SiteHistory.run(seed);
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError("-Dcoxswain.seed=" + seed + " fails", failure);
    }
  }
}
