package io.coxswain.server.storage.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.state.TimedStateStores;
import io.coxswain.server.storage.rocks.MemoryBudget;
import io.coxswain.server.storage.rocks.RocksStateStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Operations that read the whole store leave RocksDB's block cache to the clients.
class LongScansTest {
  private static final int KEYS = 4096;

  /// The keys take 4 MiB in the history, and as much in the key index.
  private static final String KEY_SUFFIX = "k".repeat(1024);

  private static final long GROWTH_BYTES_MAX = 2 << 20;

  private final RocksStateStores stores;
  private final KvMember member;
  private final long cacheBytesMax;

  LongScansTest(@TempDir Path directory) throws IOException {
    stores = new RocksStateStores(directory, MemoryBudget.DEFAULT);
    var witness = new TimedStateStores.StateStoreObserver(_ -> {}, _ -> {}, new AtomicLong());
    member = new KvMember(new TimedStateStores(stores, new FakeClock(), witness), "state");
    fill(member);
    // Also waits until the flushed memtables are freed, which count toward the cache.
    member.state().compact();
    cacheBytesMax = stores.memoryBytes() + GROWTH_BYTES_MAX;
  }

  private static void fill(KvMember member) {
    member.apply(batch -> {
      for (int i = 0; i < KEYS; i++) {
        WriteTxn txn = member.kv().begin(batch);
        txn.put(ByteString.copyFromUtf8(i + KEY_SUFFIX), ByteString.EMPTY, 0, false);
        txn.end();
      }
      return KEYS;
    });
  }

  @AfterEach
  void close() throws IOException {
    member.close();
    stores.close();
  }

  @Test
  void anOrdinaryScanFillsTheCache() throws IOException {
    try (StateStore.View view = member.state().view()) {
      readAll(view.scan(StateStore.Family.HISTORY, new byte[0], Optional.empty()));
    }
    assertThat(stores.memoryBytes()).isGreaterThan(cacheBytesMax);
  }

  @Test
  void aSnapshotBypassesTheCache() throws IOException {
    try (StateStore.View view = member.state().view()) {
      readAll(new HistoryExport(view).scanRecords());
    }
    assertThat(stores.memoryBytes()).isLessThan(cacheBytesMax);
  }

  @Test
  void aHashBypassesTheCache() {
    assertThat(member.kv().hash(0).hashRevision()).isEqualTo(KEYS + 1);
    assertThat(stores.memoryBytes()).isLessThan(cacheBytesMax);
  }

  @Test
  void aCompactionBypassesTheCache() {
    member.compact(member.kv().currentRevision());
    member.sweep(2 * KEYS);
    assertThat(member.kv().isCompactionFinished()).isTrue();
    assertThat(stores.memoryBytes()).isLessThan(cacheBytesMax);
  }

  @Test
  void loadingTheKeyIndexBypassesTheCache() throws IOException {
    assertThat(MvccStore.open(member.state()).keyCount()).isEqualTo(KEYS);
    assertThat(stores.memoryBytes()).isLessThan(cacheBytesMax);
  }

  private static void readAll(StateStore.Cursor cursor) throws IOException {
    try (cursor) {
      int records = 0;
      while (cursor.next()) {
        records++;
      }
      assertThat(records).isEqualTo(KEYS);
    }
  }
}
