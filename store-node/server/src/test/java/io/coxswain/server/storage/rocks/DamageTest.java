package io.coxswain.server.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Ints;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// A table file is damaged while its store is open.
class DamageTest {
  private static final int KEYS = 40;

  private final RocksStateStores stores;
  private final StateStore store;

  DamageTest(@TempDir Path root) throws IOException {
    stores = new RocksStateStores(root, MemoryBudget.of(64 << 20));
    store = stores.open("state");
    fill(store);
    DamagedTables.flip(DamagedTables.largeIn(root));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    stores.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"get", "view", "scan", "compact", "checkpoint"})
  void everyKindOfReadReportsIt(String kind) {
    assertThat(stores.knownDamage()).isEmpty();

    assertThatThrownBy(() -> read(kind)).isInstanceOf(StateStore.Damaged.class);
    assertThat(stores.knownDamage()).isPresent();
  }

  private void read(String kind) throws IOException {
    try (StateStore.View view = store.view();
        StateStore.Cursor cursor = view.scan(Family.HISTORY, new byte[0], Optional.empty())) {
      for (int key = 0; key < KEYS; key++) {
        switch (kind) {
          case "get" -> store.get(Family.HISTORY, Ints.toByteArray(key));
          case "view" -> view.get(Family.HISTORY, Ints.toByteArray(key));
          case "scan" -> cursor.next();
          case "compact" -> {
            fill(store);
            store.compact();
          }
          default -> {
            store.checkpoint("copy");
            stores.verifyCheckpoint("copy");
          }
        }
      }
    }
  }

  @Test
  void anErrorThatDoesNotRepeatIsNoDamage() throws IOException {
    RocksDBException once =
        new RocksDBException(new Status(Status.Code.Corruption, Status.SubCode.None, "checksum"));

    assertThat(((RocksStateStore) store).retryRead("read", once, () -> "value")).isEqualTo("value");
    assertThat(stores.knownDamage()).isEmpty();
  }

  @Test
  void aCursorRepeatsAFailedMoveAtTheSamePosition() throws IOException {
    try (StateStore.View view = store.view();
        StateStore.Cursor cursor = view.scan(Family.HISTORY, new byte[0], Optional.empty())) {
      assertThat(cursor.seek(Ints.toByteArray(2))).isTrue();

      // A repetition that stopped short of the damaged block would return an earlier key.
      assertThatThrownBy(
              () -> {
                for (int key = 3; cursor.next(); key++) {
                  assertThat(cursor.key()).isEqualTo(Ints.toByteArray(key));
                }
              })
          .isInstanceOf(StateStore.Damaged.class);
    }
  }

  @Test
  void aStoreThatIsKnownToBeDamagedStaysWritable() throws IOException {
    store.close();
    assertThat(stores.verifyAndRecordDamage("state")).isTrue();

    try (StateStore reopened = stores.open("state")) {
      reopened.allowCompactions(Long.MAX_VALUE);
      for (int flush = 0; flush < 8; flush++) {
        fill(reopened);
      }
      assertThat(stores.knownDamage()).isPresent();
      assertThat(reopened.get(Family.HISTORY, Ints.toByteArray(KEYS / 2))).isNotNull();
    }
  }

  private static void fill(StateStore store) throws IOException {
    Random random = new Random(1);
    try (StateStore.Batch batch = store.newBatch()) {
      for (int key = 0; key < KEYS; key++) {
        byte[] value = new byte[10_000];
        random.nextBytes(value);
        batch.put(Family.HISTORY, Ints.toByteArray(key), value);
      }
      store.write(batch);
    }
    store.flush();
  }
}
