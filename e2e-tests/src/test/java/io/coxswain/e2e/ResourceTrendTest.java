package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.e2e.ResourceTrend.Unit;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ResourceTrendTest {
  private static List<String> growing(int samples, LongUnaryOperator threadsInRound) {
    ResourceTrend trend = new ResourceTrend();
    LongStream.range(0, samples)
        .map(threadsInRound)
        .forEach(threads -> trend.add("member", Unit.THREADS, threads));
    return trend.growing();
  }

  @Test
  void findsASteadyLeak() {
    assertThat(growing(30, round -> 70 + 2 * round))
        .singleElement()
        .asString()
        .startsWith("member THREADS [70, 72,");
  }

  @Test
  void acceptsEarlyGrowthAndALatePeak() {
    assertThat(growing(30, round -> round == 28 ? 500 : 10 * Math.min(round, 10))).isEmpty();
  }

  @Test
  void givesNoVerdictOnAShortSeries() {
    assertThat(growing(ResourceTrend.SAMPLES_MIN - 1, round -> 100 * round)).isEmpty();
  }
}
