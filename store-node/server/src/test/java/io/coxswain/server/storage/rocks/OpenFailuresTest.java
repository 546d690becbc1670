package io.coxswain.server.storage.rocks;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.coxswain.server.base.world.StateStore;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class OpenFailuresTest {
  @TempDir Path root;

  @Test
  void aColumnFamilyOfANewerVersionIsNoDamage() throws Exception {
    try (RocksStateStores stores = new RocksStateStores(root, MemoryBudget.of(64 << 20))) {
      stores.open("state").close();
      addColumnFamily(root.resolve("state").toString());

      assertThatThrownBy(() -> stores.open("state")).hasMessageEndingWith("[FORMAT_TOO_NEW]");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "CURRENT, overwrite, true",
    "MANIFEST-*, overwrite, true",
    "MANIFEST-*, delete, true",
    "*.sst, overwrite, true",
    "*.sst, truncate, true",
    "*.sst, delete, true",
    // Tests may run as root, whom no file mode stops, so these stand for any I/O error.
    "LOCK, loop, false",
    "MANIFEST-*, loop, false",
    "*.sst, loop, false",
    "*.sst, directory, false"
  })
  void onlyCorruptionAndMissingFilesAreDamage(String glob, String change, boolean damage)
      throws Exception {
    try (RocksStateStores stores = new RocksStateStores(root, MemoryBudget.of(64 << 20))) {
      try (StateStore store = stores.open("state");
          StateStore.Batch batch = store.newBatch()) {
        batch.put(StateStore.Family.META, new byte[1], new byte[1]);
        store.write(batch);
        store.flush();
      }
      try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve("state"), glob)) {
        for (Path file : ImmutableList.copyOf(files)) {
          change(file, change);
        }
      }

      assertThatIOException()
          .isThrownBy(() -> stores.open("state").close())
          .matches(failure -> (failure instanceof StateStore.Damaged) == damage);
    }
  }

  private static void change(Path file, String change) throws IOException {
    int size = (int) Files.size(file);
    Files.delete(file);
    switch (change) {
      case "overwrite" -> Files.writeString(file, "\1".repeat(size));
      case "truncate" -> Files.createFile(file);
      case "loop" -> Files.createSymbolicLink(file, file);
      case "directory" -> Files.createDirectory(file);
      default -> {}
    }
  }

  @Test
  void corruptionThatDoesNotRepeatIsNoDamage() throws IOException {
    AtomicInteger reads = new AtomicInteger();

    int succeeded =
        OpenFailures.retryOnCorruption(
            "open",
            root,
            () -> {
              if (reads.incrementAndGet() == 1) {
                throw new RocksDBException(
                    new Status(Status.Code.Corruption, Status.SubCode.None, "checksum"));
              }
              return reads.get();
            });

    assertThat(succeeded).isEqualTo(2);
  }

  private static void addColumnFamily(String directory) throws RocksDBException {
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (Options listing = new Options();
        DBOptions options = new DBOptions();
        RocksDB db =
            RocksDB.open(
                options,
                directory,
                RocksDB.listColumnFamilies(listing, directory).stream()
                    .map(ColumnFamilyDescriptor::new)
                    .toList(),
                handles)) {
      handles.add(db.createColumnFamily(new ColumnFamilyDescriptor("future".getBytes(US_ASCII))));
      handles.forEach(ColumnFamilyHandle::close);
    }
  }
}
