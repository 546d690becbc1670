package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.fault.StoreFault;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A real member whose data directory fails while it starts says what is wrong, and what to do.
class BrokenDataDirectoryIT {
  @TempDir private Path directory;

  @Test
  void aFileInTheWayIsNamed() throws Exception {
    Path member = Files.createDirectory(directory.resolve("m1")).resolve("member");
    Files.writeString(member, "in the way");

    assertThatThrownBy(() -> EmbeddedMember.start(directory))
        .isInstanceOf(StoreFault.class)
        .hasMessageContaining("member/")
        .hasMessageContaining("add a new one")
        .hasMessageContaining("[DATA_DIR_UNUSABLE]");
  }

  /// A lock that nothing refers to is released by the garbage collector.
  @Test
  void aDirectoryStaysInUseWhileItsMemberRuns() throws Exception {
    try (EmbeddedMember _ = EmbeddedMember.start(directory)) {
      System.gc();
      assertThatThrownBy(() -> EmbeddedMember.start(directory))
          .hasMessageContaining("DATA_DIR_IN_USE");
    }
  }
}
