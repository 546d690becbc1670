package io.coxswain.server.base.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDirectoryTest {
  @TempDir Path parent;

  private Path old(String name) throws IOException {
    Path directory = parent.resolve(name);
    DataDirectoryLock.acquire(directory).close();
    return Files.setLastModifiedTime(directory, FileTime.fromMillis(0));
  }

  @Test
  void deletesOnlyItselfAndWhatKilledProcessesLeft() throws IOException {
    old("coxswain-warm-up-killed");
    Files.createSymbolicLink(parent.resolve("coxswain-warm-up-link"), old("other"));
    try (DataDirectoryLock _ = DataDirectoryLock.acquire(old("coxswain-warm-up-running"));
        ScratchDirectory own = new ScratchDirectory(parent)) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(own.path())))
          .isEqualTo("rwx------");
    }
    assertThat(parent.toFile().list())
        .containsExactlyInAnyOrder("other", "coxswain-warm-up-link", "coxswain-warm-up-running");
  }
}
