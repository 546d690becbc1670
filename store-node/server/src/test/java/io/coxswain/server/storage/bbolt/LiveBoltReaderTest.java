package io.coxswain.server.storage.bbolt;

import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.disk.LiveEtcdDisk;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads a database whose pages another writer reuses.
class LiveBoltReaderTest {
  private static final List<String> KEYS =
      IntStream.range(100, 220).mapToObj(number -> number + "k".repeat(500)).toList();

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 50})
  void visitsEveryKeyOnce(int keysPerCommit) throws IOException {
    commit(1);
    List<String> visited = new ArrayList<>();
    try (Disk.File file = new LiveEtcdDisk(new FileDisk(directory)).open("db")) {
      new BoltReader(file, Set.of("key"))
          .visit(
              "key",
              (entry, _) -> {
                visited.add(entry.key().toStringUtf8());
                if (visited.size() % keysPerCommit == 0) {
                  commit(1 + visited.size());
                }
              });
    }
    assertThat(visited).isEqualTo(KEYS);
  }

  /// Rewrites the file in place. The size of the values changes, so the keys move to other pages.
  private void commit(int transaction) throws IOException {
    List<ByteString> pages = new ArrayList<>();
    BoltWriter writer = new BoltWriter(page -> pages.add(page.encode()));
    ByteString value = ByteString.copyFrom(new byte[transaction % 3 * 600]);
    KEYS.forEach(key -> writer.add(new BucketEntry(ByteString.copyFromUtf8(key), value)));
    writer.endBucket("key");
    MetaPage meta = writer.finish();
    pages.addFirst(new MetaPage(meta.pageBytes(), meta.root(), meta.pages(), transaction).encode());
    // As in bbolt, the file does not shrink.
    Files.write(directory.resolve("db"), ByteString.copyFrom(pages).toByteArray(), CREATE);
  }
}
