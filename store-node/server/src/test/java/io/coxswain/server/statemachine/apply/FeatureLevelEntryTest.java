package io.coxswain.server.statemachine.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.server.base.version.ClusterLevel;
import io.coxswain.server.base.version.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureLevelEntryTest {
  @TempDir Path directory;

  @Test
  void theLevelNeverFallsAndTheFirstIncarnationStays() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      raise(world, 1, 5);
      assertThat(world.state().appliedMetadata().features()).isEqualTo(ClusterLevel.INITIAL);

      raise(world, 2, 7);
      raise(world, 2, 9);
      raise(world, 1, 11);
      world.restart();

      assertThat(world.state().appliedMetadata().features())
          .isEqualTo(new ClusterLevel(FeatureLevel.TWO, 7, List.of()));
    }
  }

  @Test
  void neitherAnAlarmNorAnImportHoldsItBack() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      world.beginImport();
      for (AlarmType type : List.of(AlarmType.NOSPACE, AlarmType.CORRUPT)) {
        world.done(request ->
            request.setAlarm(
                AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                    .setAlarm(type)));
      }
      raise(world, 2, 7);

      assertThat(world.state().appliedMetadata().features().level()).isEqualTo(FeatureLevel.TWO);
    }
  }

  @Test
  void aLevelThatThisVersionLacksStopsTheMemberBeforeIt() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      world.put("a", "1");
      AppliedMetadata before = world.state().appliedMetadata();

      assertThatThrownBy(() -> raise(world, FeatureLevel.HIGHEST.number() + 1, 7))
          .hasMessageEndingWith("[FORMAT_TOO_NEW]");

      world.restart();
      assertThat(world.state().appliedMetadata()).isEqualTo(before);
    }
  }

  private static void raise(StateWorld world, int level, long incarnation) {
    world.done(request ->
        request.setCoxswainFeatureLevel(
            FeatureLevelChange.newBuilder().setLevel(level).setIncarnation(incarnation)));
  }
}
