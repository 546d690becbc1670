package io.coxswain.server.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each character is one check, a second after the previous one. In the verdicts, `S` has symptoms,
/// `Q` has lost its quorum, and `!` is healthy and needed. In the results, `S` is sick, `r` is only
/// unready, and `.` is ready.
class RecoveryHoldTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one sickness,          SS....,                   SSrr..",
    "a single check,        S....,                    S....",
    "a lost quorum,         QQQ...,                   SSS...",
    "flicker,               S.S.S.S.S....,            S.SSSSSSSSS..",
    "a growing hold,        SS...S...S.......,        SSrr.SSS.SSSSSS..",
    "a late relapse,        SS..............SS....,   SSrr............SSrr..",
    "the member is needed,  SS!..S.!..,               SS...SS...",
  })
  void holds(String name, String verdicts, String expected) {
    RecoveryHold hold = new RecoveryHold();
    StringBuilder results = new StringBuilder();
    for (int second = 0; second < verdicts.length(); second++) {
      char verdict = verdicts.charAt(second);
      Health health =
          hold.apply(
              Health.newBuilder()
                  .setSickness("SQ".indexOf(verdict) >= 0 ? Sickness.DISK_STALLED : Sickness.NONE)
                  .setLeaderWorks(verdict != 'Q')
                  .build(),
              verdict == '!',
              1000L * (second + 1));
      char unready = health.getRecovering() ? 'r' : '.';
      results.append(health.getSickness() == Sickness.NONE ? unready : 'S');
    }
    assertThat(results).as(name).hasToString(expected);
  }
}
