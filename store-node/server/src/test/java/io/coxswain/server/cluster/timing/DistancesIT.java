package io.coxswain.server.cluster.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.Seeds;
import io.coxswain.tempo.LinkMeasurement;
import io.coxswain.tempo.Measurements;
import io.coxswain.tempo.Profile;
import io.coxswain.tempo.TempoBounds;
import io.coxswain.tempo.TempoInput;
import io.coxswain.tempo.TempoMemory;
import io.coxswain.tempo.TempoPlan;
import io.coxswain.tempo.TempoPlanner;
import io.coxswain.tempo.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Round trips with 20 % of jitter, through the real distance meter and the real planner: a day, or with `-Dcoxswain.exhaustive` a week.
class DistancesIT {
  private static final Duration RUN = Duration.ofDays(Seeds.EXHAUSTIVE ? 7 : 1);
  private static final long ROUND_MILLIS = 4000;
  private static final long PROBE_MILLIS = 500;
  private static final List<String> NAMES = List.of("a", "b", "c");

  private final Random random = new Random(17);
  private final List<LinkRttEstimator> links =
      Stream.generate(LinkRttEstimator::new).limit(6).toList();

  @ParameterizedTest
  @ValueSource(doubles = {20, 43, 115, 350})
  void theTimingSettlesWithinTenMinutesAndDoesNotFlap(double roundTrip) {
    List<Timing> laterChanges = new ArrayList<>();
    Timing timing = new Timing(100, 1000, 500);
    TempoMemory memory = new TempoMemory(0, 0, 0, 0, TempoMemory.Hold.NONE, Set.of());
    for (long now = 0; now < RUN.toMillis(); now += ROUND_MILLIS) {
      TempoPlan plan =
          TempoPlanner.plan(
              new TempoInput(
                  measure(roundTrip, now),
                  timing,
                  TempoBounds.of(0, 0, Profile.STANDARD),
                  false,
                  ROUND_MILLIS),
              memory);
      memory = plan.memory();
      if (plan.change().isPresent()) {
        timing = plan.change().get().timing();
        if (now > Duration.ofMinutes(10).toMillis()) {
          laterChanges.add(timing);
        }
      }
    }
    assertThat(laterChanges).as("one window may cross a step").hasSizeLessThan(2);
    assertThat((double) timing.electionMillis())
        .isBetween(8 * roundTrip, Math.max(300, 12 * roundTrip));
  }

  private Measurements measure(double roundTrip, long nowMillis) {
    List<LinkMeasurement> measured = new ArrayList<>();
    for (int i = 0; i < links.size(); i++) {
      for (long at = nowMillis; at < nowMillis + ROUND_MILLIS; at += PROBE_MILLIS) {
        links
            .get(i)
            .recordEcho(at * 1_000_000, (long) (roundTrip * 1e6 * random.nextDouble(0.8, 1.2)));
      }
      measured.add(
          new LinkMeasurement(
              NAMES.get(i % 3),
              NAMES.get((i + 1 + i / 3) % 3),
              links.get(i).roundTripNanos().orElseThrow() / 1e6));
    }
    return new Measurements(
        Optional.of("a"), Set.copyOf(NAMES), Set.of(), measured, List.of(), 2, false);
  }
}
