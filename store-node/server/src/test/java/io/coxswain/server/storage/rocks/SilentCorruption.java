package io.coxswain.server.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import java.util.stream.Stream;

/// Changes a stopped member's data and keeps all checksums right, so that only a comparison finds it.
public final class SilentCorruption {
  private SilentCorruption() {}

  /// Changes the last letter of the first value ever written, which must have been flushed.
  public static void changeFirstValue(Path data) throws IOException {
    String state;
    try (Stream<Path> directories = Files.list(data.resolve("member/state"))) {
      state =
          directories
              .filter(Files::isDirectory)
              .map(data::relativize)
              .map(Path::toString)
              .sorted()
              .toList()
              .getLast();
    }
    try (RocksStateStores stores = new RocksStateStores(data, MemoryBudget.DEFAULT);
        StateStore store = stores.open(state)) {
      byte[] key;
      byte[] record;
      try (StateStore.View view = store.view();
          StateStore.Cursor cursor = view.scan(Family.HISTORY, new byte[0], Optional.empty())) {
        assertThat(cursor.next()).as("there is a record on disk").isTrue();
        key = cursor.key().clone();
        record = cursor.value().clone();
      }
      record[record.length - 1] ^= 1; // the last letter of the value
      try (StateStore.Batch batch = store.newBatch()) {
        batch.put(Family.HISTORY, key, record);
        store.write(batch);
      }
      store.flush();
    }
    // The member may run as another user, who must own the files that RocksDB has just created.
    UserPrincipal member = Files.getOwner(data.resolve(state));
    try (Stream<Path> files = Files.list(data.resolve(state))) {
      for (Path file : files.toList()) {
        Files.setOwner(file, member);
      }
    }
  }
}
