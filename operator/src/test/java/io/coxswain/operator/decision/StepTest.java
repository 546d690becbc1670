package io.coxswain.operator.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepTest {
  private static final String RELEASED =
      """
      LatchBirth BeginOperation BeginRecovery BeginTask RecordTasks SetRestore CreateFirstVolume
      StartRestore DeleteRestorePod OrderSwitch CreateStatefulSet DeleteStatefulSet OrphanPods
      ResizeStatefulSet SetVersion RaiseFeatureLevel UpdateTemplate EvictPod DeletePod AddLearner
      Promote RemoveMember ChangePeerUrl UpdateSites MoveLeader SetTiming SetTimingPolicy
      ChangeUsers ChangeLimits ConfigureSpace DeleteVolume AdoptVolume GrowVolume
      """;

  @Test
  void releasedLabelsStay() throws ReflectiveOperationException {
    Map<Class<?>, Object> blanks = Map.of(int.class, 0, long.class, 0L, List.class, List.of());
    List<String> labels = new ArrayList<>();
    for (Class<?> kind : Step.class.getPermittedSubclasses()) {
      var constructor = kind.getConstructors()[0];
      Object[] arguments = Stream.of(constructor.getParameterTypes()).map(blanks::get).toArray();
      labels.add(((Step) constructor.newInstance(arguments)).label());
    }
    assertThat(labels).doesNotHaveDuplicates().contains(RELEASED.strip().split("\\s+"));
  }
}
