package io.coxswain.operator.assess.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// 1 January 2026 was a Thursday.
class MaintenanceWindowTest {
  @ParameterizedTest
  @CsvSource({
    "02:00-04:00, 2026-01-01T02:00:00Z, open",
    "02:00-04:00, 2026-01-01T03:59:59Z, open",
    "02:00-04:00, 2026-01-01T04:00:00Z, 2026-01-02T02:00:00Z",
    "02:00-04:00, 2026-01-01T00:00:00Z, 2026-01-01T02:00:00Z",
    "22:00-04:00, 2026-01-01T03:00:00Z, open",
    "22:00-04:00, 2026-01-01T23:00:00Z, open",
    "22:00-04:00, 2026-01-01T12:00:00Z, 2026-01-01T22:00:00Z",
    "00:00-00:00, 2026-01-01T12:00:00Z, open",
    "Sat 01:00-05:00, 2026-01-01T02:00:00Z, 2026-01-03T01:00:00Z",
    "Sat 01:00-05:00, 2026-01-03T05:00:00Z, 2026-01-10T01:00:00Z",
    "Sat 22:00-05:00, 2026-01-04T03:00:00Z, open",
    "Mon-Fri 02:00-03:00, 2026-01-02T03:00:00Z, 2026-01-05T02:00:00Z",
    "Fri-Mon 02:00-03:00, 2026-01-04T02:30:00Z, open",
    "Fri-Mon 02:00-03:00, 2026-01-06T02:30:00Z, 2026-01-09T02:00:00Z",
    "Sat 01:00-05:00;Thu 20:00-21:00, 2026-01-01T02:00:00Z, 2026-01-01T20:00:00Z",
    "Sat 01:00-05:00;Thu 01:00-21:00, 2026-01-01T02:00:00Z, open"
  })
  void opens(String windows, Instant now, String expected) {
    Optional<Instant> opening =
        MaintenanceWindow.opensAt(
            Arrays.stream(windows.split(";", -1)).map(MaintenanceWindow::parse).toList(), now);
    assertThat(opening.map(Instant::toString).orElse("open")).isEqualTo(expected);
  }

  @Test
  void withoutWindowsEveryTimeIsRight() {
    assertThat(MaintenanceWindow.opensAt(java.util.List.of(), Instant.EPOCH)).isEmpty();
  }
}
