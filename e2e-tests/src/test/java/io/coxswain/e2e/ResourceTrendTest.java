package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.e2e.ResourceTrend.Unit;
import org.junit.jupiter.api.Test;

class ResourceTrendTest {
  private static ResourceTrend threads(long... samples) {
    ResourceTrend trend = new ResourceTrend();
    for (long sample : samples) {
      trend.add("member", Unit.THREADS, sample);
    }
    return trend;
  }

  @Test
  void findsASteadyLeak() {
    assertThat(threads(40, 44, 48, 52, 56, 60).growing())
        .containsExactly("member THREADS [40, 44, 48, 52, 56, 60]");
  }

  @Test
  void acceptsEarlyGrowthAndALatePeak() {
    ResourceTrend trend = threads(20, 40, 42, 41, 43, 90);
    assertThat(trend.checked()).hasSize(1);
    assertThat(trend.growing()).isEmpty();
  }

  @Test
  void leavesAShortSeriesUnchecked() {
    assertThat(threads(10, 100, 1000).checked()).isEmpty();
  }
}
