package io.coxswain.server.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.raft.ConfState;
import io.coxswain.raft.Message;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.raft.Timing;
import io.coxswain.raft.TimingHistory;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.platform.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncomingSnapshotsTest {
  private static final String RECEIVED = "received";
  private static final TimingHistory TIMING = TimingHistory.of(new Timing(1, 100, 1000, 10));
  private static final Message.InstallSnapshot AT_100 =
      new Message.InstallSnapshot(
          1, 2, 5, new SnapshotMeta(100, 4, ConfState.ofVoters(1L, 2L), TIMING));

  @ParameterizedTest
  @CsvSource({"99, true", "100, false", "101, false"})
  void aSnapshotIsKeptOnlyIfItIsAheadOfTheState(long applied, boolean kept, @TempDir Path root)
      throws IOException {
    FileDisk disk = new FileDisk(root);
    disk.createDirectories(DataLayout.STATE);
    disk.createDirectories(RECEIVED);
    StateDirectory home = new StateDirectory(disk);
    List<Runnable> passedOn = new ArrayList<>();

    new IncomingSnapshots(home, _ -> {}).accept(AT_100, RECEIVED, applied, passedOn::add);

    assertThat(disk.exists(home.directoryOf(100))).isEqualTo(kept);
    assertThat(disk.exists(RECEIVED)).isFalse();
    assertThat(passedOn).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, false", "2, 1, true", "2, 2, false"})
  void aSnapshotIsDeletedOnceEveryOfferOfItIsDeclined(
      int offers, int declined, boolean kept, @TempDir Path root) throws IOException {
    FileDisk disk = new FileDisk(root);
    disk.createDirectories(DataLayout.STATE);
    IncomingSnapshots snapshots = new IncomingSnapshots(new StateDirectory(disk), _ -> {});
    List<Runnable> discards = new ArrayList<>();
    for (int i = 0; i < offers; i++) {
      disk.createDirectories(RECEIVED);
      snapshots.accept(AT_100, RECEIVED, 99, discards::add);
    }

    discards.subList(0, declined).forEach(Runnable::run);

    assertThat(disk.list(DataLayout.STATE)).hasSize(kept ? 1 : 0);
  }

  @Test
  void aSnapshotThatConsensusHasNoRoomForIsDeleted(@TempDir Path root) throws IOException {
    FileDisk disk = new FileDisk(root);
    disk.createDirectories(DataLayout.STATE);
    disk.createDirectories(RECEIVED);
    IncomingSnapshots snapshots = new IncomingSnapshots(new StateDirectory(disk), _ -> {});

    assertThatThrownBy(() -> snapshots.accept(AT_100, RECEIVED, 99, _ -> false))
        .hasMessageContaining("overloaded");

    assertThat(disk.list(DataLayout.STATE)).isEmpty();
  }

  @Test
  void aDirectoryThatWasThereBeforeStays(@TempDir Path root) throws IOException {
    FileDisk disk = new FileDisk(root);
    StateDirectory home = new StateDirectory(disk);
    disk.createDirectories(home.directoryOf(100));
    disk.createDirectories(RECEIVED);
    List<Runnable> discards = new ArrayList<>();
    new IncomingSnapshots(home, _ -> {}).accept(AT_100, RECEIVED, 99, discards::add);

    discards.getFirst().run();

    assertThat(home.hasSnapshot(100)).isTrue();
  }
}
