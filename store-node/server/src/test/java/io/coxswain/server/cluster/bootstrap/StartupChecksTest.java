package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StartupChecksTest {
  @Test
  void onAFullDiskTheAdviceIsToFreeSpace() {
    IOException full =
        new Disk.NoSpace("Auf dem Gerät ist kein Speicherplatz mehr verfügbar", null);

    assertThat(StartupChecks.dataDirFault(Path.of("data"), full))
        .hasMessageContaining("Free disk space")
        .hasMessageNotContaining("empty data directory");
  }

  /// Creating a file on a full disk fails with nothing but a translated message.
  @Test
  void anUnknownErrorIsNoDamageAndMayBeAFullDisk() {
    IOException unknown = new FileSystemException("member/incoming", null, "Kein Speicherplatz");

    assertThat(StartupChecks.dataDirFault(Path.of("data"), unknown))
        .hasMessageContainingAll("Free disk space and inodes", "[DATA_DIR_UNUSABLE]");
  }
}
