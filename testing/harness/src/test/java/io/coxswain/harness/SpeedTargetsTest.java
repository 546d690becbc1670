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
    targets.atMost("failover", Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofSeconds(9));
    assertThat(printed)
        .containsExactly("failover, in ms: 2000 (target: at most 2000, bound: 9000)");
    assertThatThrownBy(() -> targets.atMost("elections", 1, 0, 5))
        .isInstanceOf(HarnessFailure.class)
        .hasMessageContaining("elections: 1 (target: at most 0, bound: 5)");
  }

  @Test
  void aMissIsPrintedIfTargetsAreNotEnforced() {
    new SpeedTargets(false, printed::add).atMost("elections", 5, 0, 5);
    assertThat(printed).singleElement().asString().contains("MISSED", "elections: 5");
  }

  @Test
  void aBoundFailsAlsoIfTargetsAreNotEnforced() {
    SpeedTargets targets = new SpeedTargets(false, printed::add);
    assertThatThrownBy(() -> targets.atMost("elections", 6, 0, 5))
        .hasMessageContainingAll("A bound was exceeded", "elections: 6");
    assertThatThrownBy(() -> targets.noStalls("puts", Duration.ofMinutes(1)))
        .hasMessageContainingAll("A bound was exceeded", "time in puts");
  }

  @Test
  void theShortestStallMissesTheTarget() {
    SpeedTargets targets = new SpeedTargets(true, printed::add);
    targets.noStalls("puts", Duration.ZERO);
    assertThatThrownBy(() -> targets.noStalls("puts", Duration.ofNanos(1)))
        .hasMessageContaining("A speed target was missed");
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
