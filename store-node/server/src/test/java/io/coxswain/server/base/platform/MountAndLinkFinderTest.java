package io.coxswain.server.base.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MountAndLinkFinderTest {
  @Test
  void theMountTableIsUnescaped() {
    String table =
        """
        21 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
        40 21 8:1 /fast /var/my\\040$data/a\\134b/wal rw - ext4 /dev/sda1 rw
        """;

    assertThat(MountAndLinkFinder.mountPoints(table))
        .containsExactlyInAnyOrder("/", "/var/my $data/a\\b/wal");
  }

  @Test
  void aMountPointIsFoundAndNotEntered() throws IOException {
    assertThat(new FileDisk(Path.of("/")).listMountsAndLinks("dev"))
        .containsExactly(new Disk.Attachment("dev", "/dev", false));
  }
}
