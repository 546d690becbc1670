package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.decision.Step;
import io.coxswain.operator.model.CrashingOperator;
import io.coxswain.operator.model.ModelHelpers;
import io.coxswain.operator.model.ModelLife;
import io.coxswain.operator.model.ModelWire;
import io.coxswain.operator.model.ModelWire.Break;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// One life of a cluster in which every kind of step is taken, once for every write in it and every way in
/// which that write can go wrong: the cluster always becomes what it becomes without.
class CrashAtEveryWriteTest {
  /// But those of an import, whose life is broken at every write by `RestoresTest`.
  @Test
  void theStoryTakesEveryKindOfStep() {
    assertThat(new ModelLife(ModelWire.sound()).steps())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Step.class.getPermittedSubclasses())
                .filter(step -> !ModelHelpers.STEPS.contains(step))
                .toList());
  }

  @ParameterizedTest
  @EnumSource
  void everyLifeEndsAlike(Break how) {
    CrashingOperator operator = new CrashingOperator();
    assertThat(operator.writes()).as("writes in one life").isGreaterThan(50);
    for (int write = 0; write < operator.writes(); write++) {
      operator.breakAt(write, how);
    }
  }
}
