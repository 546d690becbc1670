package io.coxswain.server.frontend.api.redirect;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each compaction advances by 100 revisions. The times are seconds.
class CompactionForecastTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "no compaction,                   '',     50,  60,  false, 0",
    "a single one,                    10,     11,  999, false, 100",
    "the next is not due,             10 310, 600, 602, false, 200",
    "it is due before the resumption, 10 310, 609, 609, false, 300",
    "it was due while cut off,        10 310, 609, 612, false, 300",
    "several were due while cut off,  10 13,  14,  20,  false, 400",
    "it has not happened,             10 310, 613, 613, false, 200",
    "two by hand before a partition,  10 13,  60,  999, false, 200",
    "a starved member acts late,      10 310, 602, 602, true,  300",
    "it also reads reports late,      10 310, 613, 613, true,  300",
    "but not for ever,                10 310, 625, 625, true,  200",
  })
  void forecasts(
      String name, String compactions, int lastContact, int now, boolean starved, long expected) {
    CompactionForecast forecast = new CompactionForecast();
    List<String> times = List.of(compactions.split(" ", -1));
    Health.Builder health = Health.newBuilder();
    for (int second = 0; second <= now; second++) {
      health.setLeaderWorks(second <= lastContact);
      if (times.contains(String.valueOf(second))) {
        health.setCompactedRevision(health.getCompactedRevision() + 100);
      }
      forecast.update(health.build(), TimeUnit.SECONDS.toNanos(second));
    }

    assertThat(forecast.compactedRevision(health.build(), starved, TimeUnit.SECONDS.toNanos(now)))
        .as(name)
        .isEqualTo(expected);
  }
}
