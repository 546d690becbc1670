package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.decision.Step;
import io.coxswain.operator.model.CrashingOperator;
import io.coxswain.operator.model.ModelHelpers;
import io.coxswain.operator.model.ModelWire;
import io.coxswain.operator.model.ModelWire.Break;
import io.coxswain.operator.model.Tier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// One life of a cluster in which every kind of step is taken, once for every write in it and every way in
/// which that write can go wrong: the cluster always becomes what it becomes without. The first test tier samples the writes.
class CrashAtEveryWriteTest {
  private static final CrashingOperator OPERATOR = new CrashingOperator();

  /// Except the steps of an import, which `RestoresIT` covers, and the update of the sites' record, which `BrokenRecordWriteIT` covers.
  @Test
  void theStoryTakesEveryKindOfStep() {
    assertThat(OPERATOR.steps())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Step.class.getPermittedSubclasses())
                .filter(step -> !ModelHelpers.STEPS.contains(step))
                .filter(step -> step != Step.UpdateSites.class)
                .toList());
  }

  @ParameterizedTest
  @EnumSource
  void everyLifeEndsAlike(Break how) {

    assertThat(OPERATOR.writes()).as("writes in one life").isGreaterThan(50);
    int stride = Tier.choose(OPERATOR.writes() / 2 + 1, 1);
    IntStream.range(0, OPERATOR.writes())
        .filter(write -> write % stride == ModelWire.firstWrite(how, stride))
        .parallel()
        .forEach(write -> OPERATOR.breakAt(write, how));
  }
}
