package io.coxswain.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagingSpaceTest {
  private static final int MIB = 1 << 20;

  @TempDir Path directory;
  private long freeMib;

  /// A disk of 100 MiB, on which a member raises NOSPACE below 10 MiB.
  private final Disk disk =
      (Disk)
          Proxy.newProxyInstance(
              Disk.class.getClassLoader(),
              new Class<?>[] {Disk.class},
              (_, method, _) -> (method.getName().equals("freeBytes") ? freeMib : 100L) * MIB);

  private Disk.File snapshot() throws IOException {
    return FileDisk.openReadOnly(Files.write(directory.resolve("snapshot"), new byte[3 * MIB]));
  }

  @Test
  void refusesASnapshotThatWouldNotFit() throws IOException {
    freeMib = 22;
    try (Disk.File snapshot = snapshot()) {
      assertThatThrownBy(() -> StagingSpace.withSpaceCheck(snapshot, disk, "It"))
          .isInstanceOf(StoreFault.class)
          .hasMessageContainingAll("3 MiB cannot be staged", "22 MiB free", "needs 20 MiB");
    }
  }

  @Test
  void noticesWorkingFilesThatFillTheSameFileSystem() throws IOException {
    freeMib = 20;
    Runnable check = StagingSpace.createSpaceCheck(disk);
    check.run();
    freeMib = 19;
    assertThatThrownBy(check::run)
        .isInstanceOf(StoreFault.class)
        .hasMessageContainingAll("19 MiB free", "needs 20 MiB", "spec.backup.scratch");
  }

  @Test
  void stopsWhenTheDiskFillsUpDuringTheRestore() throws IOException {
    freeMib = 23;
    try (Disk.File guarded = StagingSpace.withSpaceCheck(snapshot(), disk, "It")) {
      freeMib = 20;
      assertThat(guarded.read(0, ByteBuffer.allocate(MIB))).isEqualTo(MIB);
      freeMib = 19;
      assertThatThrownBy(() -> guarded.read(MIB, ByteBuffer.allocate(MIB)))
          .hasMessageContaining("19 MiB free");
    }
  }
}
