package io.coxswain.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.world.Disk;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartupChecksTest {
  @Test
  void onAFullDiskTheAdviceIsToFreeSpace() {
    for (IOException full :
        List.of(
            new Disk.NoSpace("Auf dem Gerät ist kein Speicherplatz mehr verfügbar", null),
            new FileSystemException("member/incoming", null, "No space left on device"))) {
      assertThat(StartupChecks.unusable(Path.of("data"), full))
          .hasMessageContaining("Free disk space")
          .hasMessageNotContaining("empty data directory");
    }
  }
}
