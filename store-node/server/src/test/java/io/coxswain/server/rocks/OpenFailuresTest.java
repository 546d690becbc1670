package io.coxswain.server.rocks;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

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

  @Test
  void aCorruptFileIsDamage() throws Exception {
    try (RocksStateStores stores = new RocksStateStores(root, MemoryBudget.of(64 << 20))) {
      stores.open("state").close();
      Files.writeString(root.resolve("state/CURRENT"), "nonsense");

      assertThatIOException().isThrownBy(() -> stores.open("state"));
    }
  }

  /// Tests may run as root, whom no file mode stops.
  @Test
  void filesOfAnotherUserAreNoDamage() {
    RocksDBException denied =
        new RocksDBException("While open a file for appending: state/LOG: Permission denied");

    assertThatThrownBy(() -> OpenFailures.throwIfIntact(root, denied))
        .hasMessageEndingWith("[DATA_DIR_UNUSABLE]");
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
