package io.coxswain.server.base.world;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Stores the applied state as column families of ordered byte strings, with atomic batches.
/// Production uses RocksDB with its own WAL disabled, because the Raft WAL replaces it. The
/// simulation uses a model with the same crash behaviour.
///
/// A batch becomes visible atomically. After a crash, the store reopens at a batch boundary that is
/// no older than the last completed [#flush()]. All families are flushed together.
///
/// Only one thread may call [#write(Batch)]. Any thread may read and open views, but a batch, view
/// or cursor must be used by one thread at a time.
public interface StateStore extends AutoCloseable {

  /// The column families. Their order is part of the on-disk format, with names in lower case.
  enum Family {
    /// Applied index and term, configuration, members, timing, current and compacted revision, counters.
    META,
    /// Maps (key, descending revision) to the key's metadata, without the value. One scan rebuilds
    /// the in-memory index at startup, and one seek finds a key at an older revision.
    KEY_INDEX,
    /// Maps each uncompacted revision to its `KeyValue`.
    HISTORY,
    /// Leases and their attached keys, by lease ID.
    LEASE,
    /// Users, roles, the auth revision and whether authentication is enabled.
    AUTH,
    /// The active alarms.
    ALARM
  }

  /// Opens state directories. Production and the simulation each have an implementation.
  interface Opener {
    /// Opens a state directory, creating it if needed.
    ///
    /// @param directory a path as in [Disk]
    StateStore open(String directory) throws IOException;

    /// Verifies the checksums of a directory that is not open, without modifying it.
    ///
    /// @throws Damaged if any of its data is corrupt
    void verify(String directory) throws IOException;
  }

  /// Thrown if a file of the store is missing, or two reads both find it corrupt. Other I/O errors
  /// do not count as damage.
  final class Damaged extends IOException {
    private static final long serialVersionUID = 1L;

    public Damaged(String message, @Nullable Throwable cause) {
      super(message, cause);
    }

    /// Finds a `Damaged` exception in the cause chain of a failure.
    public static Optional<Damaged> findIn(Throwable failure) {
      for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
        if (cause instanceof Damaged damaged) {
          return Optional.of(damaged);
        }
      }
      return Optional.empty();
    }
  }

  /// Creates a batch for [#write(Batch)]. The caller must close it.
  Batch newBatch();

  /// Applies a batch atomically. Not durable until flushed.
  void write(Batch batch) throws IOException;

  /// The value of a key now, null if absent.
  byte @Nullable [] get(Family family, byte[] key) throws IOException;

  /// Opens a consistent view of all column families. Close it promptly, because it pins memory and
  /// files.
  View view();

  /// Makes everything written before the call durable, all families together. Blocks.
  void flush() throws IOException;

  /// Writes a complete, self-contained, durable copy into a new directory (hard links where possible), which
  /// an [Opener] can open.
  ///
  /// @param directory path as in [Disk]; must not exist, its parent must
  void checkpoint(String directory) throws IOException;

  /// Bytes on disk, roughly.
  long sizeBytes();

  /// Returns an upper bound on the bytes that the next [#flush()] writes.
  long unflushedBytes();

  /// Enables background compaction of the store's files if it needs at most `bytes` of temporary
  /// disk space, and disables it otherwise. Before the first call, it is enabled only if the disk
  /// has plenty of free space.
  ///
  /// @param bytes the space available in addition to the store's current size
  void allowCompactions(long bytes) throws IOException;

  /// Rewrites all files to reclaim the space of deleted data. Blocks, for minutes on a large store,
  /// but stops early when the store is closed.
  void compact() throws IOException;

  /// Waits until all views are closed, then frees all resources. Unflushed writes are lost, as in a
  /// crash.
  @Override
  void close() throws IOException;

  /// Writes that become visible together.
  interface Batch extends AutoCloseable {
    void put(Family family, byte[] key, byte[] value);

    void delete(Family family, byte[] key);

    /// Deletes from `from` (inclusive) to `to` (exclusive), bytewise order.
    void deleteRange(Family family, byte[] from, byte[] to);

    @Override
    void close();
  }

  /// An immutable snapshot of the store.
  interface View extends AutoCloseable {
    /// Returns the value of a key in this snapshot, or null if it is absent.
    byte @Nullable [] get(Family family, byte[] key) throws IOException;

    /// Entries from `from` (inclusive) to `to` (exclusive; empty = to the end of the family), in order.
    Cursor scan(Family family, byte[] from, Optional<byte[]> to);

    /// As [#scan], for a long scan that is not repeated soon. It does not evict other data from the cache.
    default Cursor scanUncached(Family family, byte[] from, Optional<byte[]> to) {
      return scan(family, from, to);
    }

    @Override
    void close();
  }

  /// Walks entries in bytewise key order.
  interface Cursor extends AutoCloseable {
    /// Moves to the next entry; false at the end.
    boolean next() throws IOException;

    /// Moves forward to the first entry at or after `key`, which must not precede the current
    /// position. Returns false at the end.
    boolean seek(byte[] key) throws IOException;

    /// Returns the key of the current entry. Valid only if the last move returned true. The
    /// caller must not modify it.
    byte[] key();

    /// Returns the value of the current entry.
    byte[] value();

    /// Copies as much of the value as fits into `head`, and returns the value's full length.
    default int copyValueInto(byte[] head) {
      byte[] whole = value();
      System.arraycopy(whole, 0, head, 0, Math.min(head.length, whole.length));
      return whole.length;
    }

    @Override
    void close();
  }
}
