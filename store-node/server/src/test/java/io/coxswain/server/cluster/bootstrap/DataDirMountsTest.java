package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.cluster.state.StateDirectory;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The table of layouts, with symbolic links. `testing/trials/layouts` runs it with real mounts and
/// real members.
class DataDirMountsTest {
  private static final String SEGMENT = "0000000000000000-0000000000000000.wal";

  private final Path directory;
  private final Path data;
  private final Disk disk;

  DataDirMountsTest(@TempDir Path directory) {
    this.directory = directory;
    this.data = directory.resolve("data");
    this.disk = new FileDisk(data);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"member", "member/wal", "member/snap", "member/snap/db", "staged", "replaced"})
  void aSwapRefusesBeforeAnyChange(String part) throws IOException {
    createEtcds();
    link(part);
    List<Path> before = tree();

    assertThatThrownBy(this::swap)
        .hasMessageContainingAll(part + " is a symbolic link", "[DATA_DIR_FOREIGN]");
    assertThat(tree()).isEqualTo(before);
  }

  @Test
  void aSwapWorksInALinkedDataDirectoryWithLostAndFound() throws IOException {
    createEtcds();
    create("lost+found/file");
    link("");

    swap();

    assertThat(data.resolve("member/wal/ours")).exists();
    assertThat(data.resolve("lost+found/file")).exists();
    assertThat(data).isSymbolicLink();
  }

  @Test
  void aSwapThatCannotMoveEtcdsFilesIsUndone() throws IOException {
    createEtcds();
    create("staged/etcd-1/member/wal/ours", DataLayout.ETCD_FENCE);
    disk.createDirectories("replaced/etcd-1");
    link("member");

    assertThatThrownBy(new EtcdDirectory(disk, Optional.empty())::resumeSwap)
        .hasMessageEndingWith("[DATA_DIR_FOREIGN]");
    assertThat(disk.list("")).containsExactly("member", "replaced");
    assertThat(data.resolve(DataLayout.ETCD_DATABASE)).exists();
  }

  @ParameterizedTest
  @CsvSource({"staged/etcd-1/member/wal/ours", "staged/etcd-1/member/state/ours"})
  void aSwapIsNotResumedWithAnotherWalDir(String staged) throws IOException {
    createEtcds();
    create(staged, DataLayout.ETCD_FENCE);
    disk.createDirectories("replaced/etcd-1");
    Disk unmounted = new FileDisk(Files.createDirectory(directory.resolve("fast")));
    List<Path> before = tree();

    assertThatThrownBy(new EtcdDirectory(disk, Optional.of(unmounted))::resumeSwap)
        .hasMessageEndingWith("[WAL_DIR_MISMATCH]");
    assertThat(tree()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"member", "member/wal", "member/state", "staged", "staged/r", "replaced"})
  void aStagedRestoreIsRefusedBeforeAnyChange(String part) throws IOException {
    create("member/wal/old", "member/state/old", "staged/r/member/new");
    link(part);
    List<Path> before = tree();

    assertThatThrownBy(() -> StagedRestore.swapIn(disk, "r"))
        .hasMessageContainingAll(part + " is a symbolic link", "[RESTORE_REFUSED]");
    assertThat(tree()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"member", "member/wal", "member/state"})
  void aRepeatedRestoreDeletesNothingOnAnotherDisk(String part) throws IOException {
    create("member/wal/old", "member/state/old");
    disk.createDirectories(DataLayout.RESTORING);
    link(part);
    List<Path> before = tree();

    assertThatThrownBy(() -> Restore.begin(disk))
        .hasMessageContainingAll(part + " is a symbolic link", "[RESTORE_REFUSED]");
    assertThat(tree()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "member", "member/wal", "member/state", "member/incoming"})
  void aReceivedSnapshotReachesTheDiskOfTheState(String part) throws IOException {
    create("member/wal/old", "member/state/old", "member/incoming/1/empty");
    String content = "table".repeat(200_000);
    Files.writeString(data.resolve("member/incoming/1/1.sst"), content);
    link(part);
    StateDirectory home = new StateDirectory(disk);

    home.adoptSnapshot("member/incoming/1", 9);

    assertThat(data.resolve(home.directoryOf(9)).resolve("1.sst")).hasContent(content);
    assertThat(disk.list(home.directoryOf(9))).containsExactly("1.sst", "empty");
    assertThat(disk.list(DataLayout.INCOMING)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"member", "member/wal", "member/state"})
  void aMissingDiskIsNoticedUntilItIsBack(String part) throws IOException {
    create("member/wal/old", "member/state/old");
    Path target = link(part);
    DataDirMounts.requireMounted(disk);

    Path away = Files.move(target, directory.resolve("away"));
    assertThatThrownBy(() -> DataDirMounts.requireMounted(disk))
        .hasMessageContainingAll("target does not exist", "[WAL_DIR_MISMATCH]");

    // This is what a mount leaves behind.
    Files.delete(data.resolve(part));
    Files.createDirectory(data.resolve(part));
    assertThatThrownBy(() -> DataDirMounts.requireMounted(disk))
        .hasMessageContainingAll("is an empty directory", "[WAL_DIR_MISMATCH]");

    Files.delete(data.resolve(part));
    Files.move(away, data.resolve(part));
    assertThatCode(() -> DataDirMounts.requireMounted(disk)).doesNotThrowAnyException();
  }

  @Test
  void aFileThatCannotBeAccessedIsNotAbsent() throws IOException {
    create("file");
    Files.createSymbolicLink(data.resolve("member"), data.resolve("member"));

    assertThatThrownBy(() -> disk.exists(DataLayout.WAL)).isInstanceOf(IOException.class);
    assertThat(disk.exists("file/below/it")).isFalse();
  }

  private void swap() throws IOException {
    var _ =
        new EtcdDirectory(disk, Optional.empty())
            .convertAndReplace(
                new EtcdDirectory.Converter() {
                  @Override
                  public void convert(String staged) throws IOException {
                    create(staged + "/member/wal/ours");
                    disk.delete(staged + "/" + DataLayout.RESTORING);
                  }

                  @Override
                  public void requireUnchanged() {}
                });
  }

  private void createEtcds() throws IOException {
    create(DataLayout.ETCD_DATABASE, DataLayout.WAL + "/" + SEGMENT);
  }

  private void create(String... files) throws IOException {
    for (String file : files) {
      Files.createDirectories(data.resolve(file).resolveSibling(""));
      Files.createFile(data.resolve(file));
    }
  }

  /// Moves a part out of the data directory, and leaves a link to it.
  private Path link(String part) throws IOException {
    Path path = data.resolve(part);
    if (!Files.exists(path)) {
      Files.createDirectories(path);
    }
    Path target = Files.move(path, directory.resolve("disk"));
    Files.createSymbolicLink(path, target);
    return target;
  }

  private List<Path> tree() throws IOException {
    try (Stream<Path> paths = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
      return paths.sorted().toList();
    }
  }
}
