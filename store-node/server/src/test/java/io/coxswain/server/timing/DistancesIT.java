package io.coxswain.server.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.tempo.LinkMeasurement;
import io.coxswain.tempo.Measurements;
import io.coxswain.tempo.MemberMeasurement;
import io.coxswain.tempo.Profile;
import io.coxswain.tempo.Tail;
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
import org.junit.jupiter.params.provider.CsvSource;

/// A week of round trips with 20 % of jitter, through the real distance meter and the real planner.
class DistancesIT {
  private static final long ROUND_MILLIS = 4000;
  private static final long PROBE_MILLIS = 500;
  private static final List<String> NAMES = List.of("a", "b", "c");

  private final Random random = new Random(17);
  private final List<Distance> links = Stream.generate(Distance::new).limit(6).toList();

  @ParameterizedTest
  @CsvSource({"20, 300", "43, 500", "115, 1300", "350, 4000"})
  void theTimingSettlesWithinTwoHoursAndStays(double roundTrip, long election) {
    Timing timing = new Timing(100, 1000, 500);
    TempoMemory memory = new TempoMemory(0, 0, 0, new TempoMemory.Penalty(0, 0, 0), Set.of());
    for (long now = 0; now < Duration.ofDays(7).toMillis(); now += ROUND_MILLIS) {
      TempoPlan plan =
          TempoPlanner.plan(
              new TempoInput(
                  measure(roundTrip, now),
                  timing,
                  TempoBounds.of(0, 0, Profile.STANDARD),
                  false,
                  Optional.empty(),
                  ROUND_MILLIS),
              memory);
      memory = plan.memory();
      if (plan.change().isPresent()) {
        timing = plan.change().get().timing();
        assertThat(Duration.ofMillis(now))
            .as("a change to %s", timing)
            .isLessThan(Duration.ofHours(2));
      }
    }
    assertThat(timing.electionMillis()).isEqualTo(election);
  }

  private Measurements measure(double roundTrip, long nowMillis) {
    List<LinkMeasurement> measured = new ArrayList<>();
    for (int i = 0; i < links.size(); i++) {
      for (long at = nowMillis; at < nowMillis + ROUND_MILLIS; at += PROBE_MILLIS) {
        links.get(i).echoed(at * 1_000_000, (long) (roundTrip * 1e6 * random.nextDouble(0.8, 1.2)));
      }
      measured.add(
          new LinkMeasurement(
              NAMES.get(i % 3),
              NAMES.get((i + 1 + i / 3) % 3),
              links.get(i).nanos().orElseThrow() / 1e6,
              roundTrip / 5,
              0,
              0));
    }
    Tail delays = new Tail(roundTrip / 5, roundTrip / 5, 50, roundTrip / 6, roundTrip / 60);
    return new Measurements(
        Optional.of("a"),
        Set.copyOf(NAMES),
        measured,
        NAMES.stream()
            .map(name -> new MemberMeasurement(name, nowMillis, 2, Tail.NONE, delays, 0.1))
            .toList());
  }
}
