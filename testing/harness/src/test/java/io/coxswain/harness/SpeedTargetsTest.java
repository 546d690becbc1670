package io.coxswain.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpeedTargetsTest {
  private final List<String> printed = new ArrayList<>();

  @Test
  void anEnforcedTargetFailsOnlyAboveItsValue() {
    SpeedTargets targets = new SpeedTargets(true, printed::add);
    targets.atMost("failover", Duration.ofSeconds(2), Duration.ofSeconds(2));
    assertThat(printed).containsExactly("failover, in ms: 2000 (target: at most 2000)");
    assertThatThrownBy(() -> targets.atMost("elections", 1, 0))
        .isInstanceOf(HarnessFailure.class)
        .hasMessageContaining("elections: 1 (target: at most 0)");
  }

  @Test
  void aMissIsPrintedIfTargetsAreNotEnforced() {
    new SpeedTargets(false, printed::add).atMost("elections", 1, 0);
    assertThat(printed).singleElement().asString().contains("MISSED", "elections: 1");
  }

  @ParameterizedTest
  @CsvSource({
    "DEADLINE_EXCEEDED, , true",
    "UNAVAILABLE, 'etcdserver: request timed out, possibly due to previous leader failure', true",
    "UNAVAILABLE, etcdserver: leader changed, true",
    "UNAVAILABLE, etcdserver: no leader, true",
    "UNAVAILABLE, io exception, false",
    "UNAVAILABLE, , false",
    "RESOURCE_EXHAUSTED, etcdserver: too many requests, false"
  })
  void aStallExplainsTimeoutsAndElectionsButNoRejection(
      Status.Code code, String description, boolean expected) {
    assertThat(SpeedTargets.isCausedByStall(code.toStatus().withDescription(description)))
        .isEqualTo(expected);
  }
}
