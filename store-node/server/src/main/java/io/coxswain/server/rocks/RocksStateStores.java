package io.coxswain.server.rocks;

import io.coxswain.server.world.StateStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Env;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;
import org.rocksdb.WriteBufferManager;

/// Opens state directories under a data directory; all of them share one memory budget, so that the old and
/// the new state fit side by side while a snapshot is put in place.
public final class RocksStateStores implements StateStore.Opener, AutoCloseable {
  private final Path root;
  private final LRUCache cache;
  private final WriteBufferManager memtables;
  private final SstFileManager files;
  private final MemoryBudget budget;

  /// The result of [#recheck(String)], for the store that opens that directory.
  private final Map<String, StateStore.Damaged> damagedDirectories = new ConcurrentHashMap<>();

  private volatile @Nullable RocksStateStore newest;

  /// @param root the directory that [StateStore.Opener#open(String)]'s paths are relative to
  public RocksStateStores(Path root, MemoryBudget budget) {
    RocksDB.loadLibrary();
    this.root = root;
    this.budget = budget;
    // The manager books memtables in the cache: one limit holds for both.
    this.cache = new LRUCache(budget.blockCacheBytes() + budget.memtableBytes());
    this.memtables = new WriteBufferManager(budget.memtableBytes(), cache);
    try {
      this.files = new SstFileManager(Env.getDefault());
    } catch (RocksDBException e) {
      throw new IllegalStateException("RocksDB could not make an object", e);
    }
  }

  @Override
  public StateStore open(String directory) throws IOException {
    Path path = root.resolve(directory);
    if (!Files.exists(path)) {
      Files.createDirectories(path);
      syncParent(path); // RocksDB syncs what is inside
    }
    StateStore.Damaged damage = damagedDirectories.get(directory);
    RocksStateStore store =
        RocksStateStore.open(root, path, tuning(damage == null && hasRoomForAnyCompaction(path)));
    if (damage != null) {
      store.markDamaged(damage);
    }
    newest = store;
    return store;
  }

  /// Reads all of a directory that no store has open. If it is damaged, it will open as such.
  ///
  /// @return whether it is damaged
  public boolean recheck(String directory) throws IOException {
    try {
      verify(directory);
      return false;
    } catch (StateStore.Damaged damage) {
      damagedDirectories.put(directory, damage);
      return true;
    }
  }

  /// The damage that is known of the store that was opened last. Any thread.
  public Optional<StateStore.Damaged> damage() {
    return Optional.ofNullable(newest).flatMap(RocksStateStore::damage);
  }

  /// Verifies a checkpoint of the store that was opened last, and the store too if that is damaged.
  public void verifyCheckpoint(String directory) throws IOException {
    try {
      verify(directory);
    } catch (StateStore.Damaged damage) {
      Optional.ofNullable(newest).ifPresent(RocksStateStore::checkFiles);
      throw damage;
    }
  }

  @Override
  public void verify(String directory) throws IOException {
    RocksStateStore.verify(root.resolve(directory), tuning(false));
  }

  /// What all open stores take now of the [MemoryBudget]. Not after [#close()].
  public long memoryBytes() {
    return cache.getUsage();
  }

  private Tuning tuning(boolean compacts) {
    return new Tuning(cache, memtables, files, budget, compacts);
  }

  /// Spares ordinary disks the change, which holds up writes.
  private static boolean hasRoomForAnyCompaction(Path directory) throws IOException {
    return Files.getFileStore(directory).getUsableSpace() > 2 * RocksStateStore.LARGEST_COMPACTION;
  }

  /// Makes the name of a directory durable.
  static void syncParent(Path path) throws IOException {
    try (FileChannel parent = FileChannel.open(path.resolveSibling("."))) {
      parent.force(true);
    }
  }

  /// After the last store it opened has been closed.
  @Override
  public void close() {
    files.close();
    memtables.close();
    cache.close();
  }
}
