package io.coxswain.operator.storeclient;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberDeadlinesTest {
  @ParameterizedTest
  @CsvSource({
    "0, 2000, 10000, 500",
    "300, 2000, 10000, 500",
    "1000, 2000, 10000, 500",
    "4000, 8000, 16000, 2000",
    "50000, 30000, 38000, 7500"
  })
  void deadlinesGrowWithALongElectionTimeoutAndNeverShrink(
      long election, long query, long change, long afterTheLeader) {
    assertThat(MemberDeadlines.IN_CLUSTER.forElectionTimeout(election))
        .isEqualTo(
            new MemberDeadlines(
                Duration.ofMillis(query),
                Duration.ofMillis(change),
                Duration.ofMillis(afterTheLeader)));
  }
}
