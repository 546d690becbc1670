package io.coxswain.server.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Opener;
import io.coxswain.server.base.world.StateStore.View;
import io.coxswain.server.base.world.StateStoreContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksStateStoreTest extends StateStoreContract {
  private final Path root;
  private final RocksStateStores stores;

  RocksStateStoreTest(@TempDir Path root) {
    this.root = root;
    stores = new RocksStateStores(root, new MemoryBudget(1 << 20, 1 << 20));
  }

  @AfterEach
  void close() {
    stores.close();
  }

  @Override
  protected Opener opener() {
    return stores;
  }

  @Override
  protected void damage(String directory) throws IOException {
    try (DirectoryStream<Path> tables =
        Files.newDirectoryStream(root.resolve(directory), "*.sst")) {
      for (Path table : tables) {
        byte[] bytes = Files.readAllBytes(table);
        bytes[bytes.length / 4] ^= 1;
        Files.write(table, bytes);
      }
    }
  }

  /// Closing flushes nothing, so it leaves the files as a killed process does; `RocksKillIT` kills one.
  @Override
  protected void crash(List<StateStore> open) throws IOException {
    for (StateStore store : open) {
      store.close();
    }
  }

  @Test
  void closingWaitsForWhoeverIsInside() throws Exception {
    StateStore store = stores.open("state");
    View view = store.view();
    CountDownLatch closing = new CountDownLatch(1);
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(() -> {
          closing.countDown();
          closeUnchecked(store);
        });
    closing.await();
    assertThat(closed).isNotDone();
    view.close();
    closed.join();
    assertThatThrownBy(store::view).hasMessage("the state store is closed");
  }

  @Test
  void tellsWhatIsWrongWithADirectory() throws IOException {
    StateStore store = stores.open("state");
    assertThatThrownBy(() -> stores.open("state"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot open the state in");
    store.close();
  }

  /// A compaction that runs out of room makes the next flush fail, and with it the member.
  @Test
  void compactsNothingThatItHasNoRoomFor() throws IOException {
    int flushes = 8;
    try (StateStore store = stores.open("state")) {
      writeDown(store, 0);
      store.allowCompactions(10_000);
      for (int i = 1; i < flushes; i++) {
        writeDown(store, i);
      }
      assertThat(tables("state")).hasSize(flushes);
      store.allowCompactions(10_000_000);
      while (tables("state").size() > 1) {
        Thread.onSpinWait();
      }
    }
  }

  /// Else a full disk would stay full whatever its user deletes.
  @Test
  void whatIsDeletedGivesItsRoomBack() throws IOException {
    int records = 400;
    try (StateStore store = stores.open("state")) {
      store.allowCompactions(Long.MAX_VALUE);
      for (int i = 0; i < records; i++) {
        try (StateStore.Batch batch = store.newBatch()) {
          batch.put(StateStore.Family.HISTORY, key(i), noise(i));
          store.write(batch);
        }
      }
      store.flush();
      assertThat(store.sizeBytes()).isGreaterThan(15_000_000);
      try (StateStore.Batch batch = store.newBatch()) {
        for (int i = 0; i < records; i++) {
          batch.delete(StateStore.Family.HISTORY, key(i));
        }
        store.write(batch);
      }
      store.compact();
      assertThat(store.sizeBytes()).isLessThan(1_000_000);
    }
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  /// All files overlap, so none is moved as it is.
  private static void writeDown(StateStore store, int seed) throws IOException {
    try (StateStore.Batch batch = store.newBatch()) {
      batch.put(StateStore.Family.HISTORY, key(1), noise(seed));
      batch.put(StateStore.Family.HISTORY, key(2), key(seed));
      store.write(batch);
    }
    store.flush();
  }

  private static byte[] noise(int seed) {
    byte[] noise = new byte[50_000];
    new SplittableRandom(seed).nextBytes(noise);
    return noise;
  }

  private List<Path> tables(String directory) throws IOException {
    try (Stream<Path> files = Files.list(root.resolve(directory))) {
      return files.filter(file -> file.toString().endsWith(".sst")).toList();
    }
  }

  private static void closeUnchecked(StateStore store) {
    try {
      store.close();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
