package io.coxswain.server.statemachine.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.CompactionRequest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compaction runs on the applier's thread, so requests wait for each of its steps. A step must be
/// short for any size of value, and the steps together must keep up with the writes.
class CompactionPaceTest {
  private static final int HISTORY_BYTES = 6 << 20;

  @TempDir private Path directory;
  private StateWorld world;

  @BeforeEach
  void open() throws IOException {
    world = new StateWorld(directory);
  }

  @AfterEach
  void close() throws IOException {
    world.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {16 << 10, 128 << 10, 1 << 20})
  void anIdleStepReadsAtMostTwoMebibytes(int valueBytes) {
    int versions = compactVersionsOf("v".repeat(valueBytes));

    boolean more = true;
    while (more) {
      long before = deleted();
      more = world.state().runCompactionStep();
      assertThat((deleted() - before) * valueBytes).isLessThanOrEqualTo(2 << 20);
    }

    assertThat(deleted()).isEqualTo(versions - 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {128 << 10, 1 << 20})
  void aSmallWriteWaitsForOneLargeRecord(int valueBytes) {
    compactVersionsOf("v".repeat(valueBytes));
    world.put("small", "1");
    long before = deleted();

    world.put("small", "2");

    assertThat(deleted() - before).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {16 << 10, 128 << 10, 1 << 20})
  void compactionOutpacesWritesThatLeaveNoIdleTime(int valueBytes) {
    String value = "v".repeat(valueBytes);
    int versions = compactVersionsOf(value);

    for (int i = 0; i < versions / 2; i++) {
      world.put("key", value);
    }

    assertThat(deleted()).isEqualTo(versions - 1);
  }

  /// Returns how many versions of one key were written before the compaction.
  private int compactVersionsOf(String value) {
    int versions = HISTORY_BYTES / value.length();
    for (int i = 0; i < versions; i++) {
      world.put("key", value);
    }
    long revision = world.kv().currentRevision();
    world.done(
        request -> request.setCompaction(CompactionRequest.newBuilder().setRevision(revision)));
    return versions;
  }

  private long deleted() {
    return world.stats().compactedKeys().sum();
  }
}
