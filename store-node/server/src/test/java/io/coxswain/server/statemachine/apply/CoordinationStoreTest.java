package io.coxswain.server.statemachine.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.UpdateCoordinationResponse;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.site.CoordinationRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoordinationStoreTest {
  @TempDir Path directory;

  @Test
  void onlyTheNextVersionIsStoredAndTheRevisionStays() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      assertThat(update(world, 1, "east")).isEqualTo(1);
      assertThat(update(world, 1, "west")).isZero();
      assertThat(update(world, 3, "west")).isZero();
      world.restart();

      assertThat(world.state().coordination().getContent().toStringUtf8()).isEqualTo("east");
      assertThat(update(world, 2, "west")).isEqualTo(2);
      assertThat(world.kv().currentRevision()).isEqualTo(1);
    }
  }

  @Test
  void neitherAnAlarmNorAnImportRejectsAnUpdate() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      world.beginImport();
      for (AlarmType type : List.of(AlarmType.NOSPACE, AlarmType.CORRUPT)) {
        world.done(request ->
            request.setAlarm(
                AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                    .setAlarm(type)));
      }

      assertThat(update(world, 1, "east")).isEqualTo(1);
    }
  }

  /// A snapshot file has no record, so the archived entries after it expect a version that is missing.
  @Test
  void aReplayWithoutTheRecordContinues() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      assertThat(update(world, 42, "east")).isZero();
      assertThat(world.put("a", "1").revision()).isEqualTo(2);
    }
  }

  private static long update(StateWorld world, long version, String content) {
    var next =
        CoordinationRecord.newBuilder().setVersion(version).setContent(StateWorld.bytes(content));
    return ((UpdateCoordinationResponse)
            world.done(request -> request.setCoxswainCoordination(next)))
        .getVersion();
  }
}
