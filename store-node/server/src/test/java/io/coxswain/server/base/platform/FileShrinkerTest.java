package io.coxswain.server.base.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileShrinkerTest {
  private static final int BYTES = 4 << 20;

  @TempDir Path directory;
  private final List<Runnable> background = new ArrayList<>();
  private final FileShrinker shrinker = new FileShrinker(background::add);

  private Path file(String name) throws IOException {
    return Files.write(directory.resolve(name), new byte[BYTES]);
  }

  private void delete(Path file) throws IOException {
    shrinker.delete(file, () -> Files.delete(file));
    assertThat(file).doesNotExist();
  }

  @Test
  void theSpaceIsFreedInTheBackground() throws IOException {
    Path file = file("segment");
    try (FileChannel observer = FileChannel.open(file)) {
      delete(file);
      assertThat(observer.size()).isEqualTo(BYTES);
      background.removeFirst().run();
      assertThat(observer.size()).isLessThanOrEqualTo(1 << 20);
    }
  }

  @Test
  void aFileStaysWholeUnlessItsDeletionIsDurable() throws IOException {
    Path file = file("segment");
    FileShrinker.Unlink failing =
        () -> {
          throw new IOException("fsync failed");
        };
    assertThatThrownBy(() -> shrinker.delete(file, failing)).hasMessage("fsync failed");
    background.forEach(Runnable::run);
    assertThat(file).hasSize(BYTES);
  }

  @Test
  void aLinkedCopyStaysWhole() throws IOException {
    Path copy = file("copy");
    delete(Files.createLink(directory.resolve("hard"), copy));
    delete(Files.createSymbolicLink(directory.resolve("symbolic"), copy));
    background.forEach(Runnable::run);
    assertThat(copy).hasSize(BYTES);
  }

  @Test
  void atMostOneFileWaits() throws IOException {
    delete(file("first"));
    delete(file("second"));
    assertThat(background).hasSize(1);
    background.removeFirst().run();
    delete(file("third"));
    assertThat(background).hasSize(1);
    background.removeFirst().run();
  }
}
