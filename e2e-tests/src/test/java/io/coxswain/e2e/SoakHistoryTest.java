package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoakHistoryTest {
  private static final String CORRECT =
      """
      write a 1 10 20 true
      event plain a 1 1 5
      read a 2 25 35
      write a 2 30 40 true
      event plain a 2 2 7
      renewed 9 100 1000
      expired 9 1100 1200
      read a 2 50 60
      stored a 2
      write b 1 70 80 false
      failed write context deadline exceeded
      audited
      read c 1 85 95
      """;

  private static List<String> violations(String records) {
    SoakHistory history = new SoakHistory();
    records.lines().forEach(history::add);
    return history.violations();
  }

  @Test
  void acceptsACorrectHistory() {
    assertThat(violations(CORRECT)).isEmpty();
  }

  @Test
  void aListReplacesCompactedEvents() {
    assertThat(violations(CORRECT.replace("event plain a 1 1 5", "listed plain a 1"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "read a 2 50 60,      read a 1 50 60,      lost or stale",
    "event plain a 2 2 7, event plain a 2 3 7, lost or repeated",
    "event plain a 1 1 5, awaiting events,     skipped or repeated an event",
    "event plain a 2 2 7, event plain a 1 1 5, skipped or repeated an event",
    "event plain a 2 2 7, event plain a 2 2 4, skipped or repeated an event",
    "event plain a 2 2 7, awaiting events,     missed version 2 of a",
    "expired 9 1100 1200, expired 9 900 1000,  too early",
    "audited,             panic: nil pointer,  unexpected output"
  })
  void findsAViolation(String correct, String wrong, String expected) {
    assertThat(violations(CORRECT.replace(correct, wrong)))
        .anySatisfy(violation -> assertThat(violation).contains(expected));
  }
}
