package io.coxswain.tools.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// The importer's durable state: etcd's changes, keyed by revision or Raft index, and a few named
/// records. A crash can lose only the most recent writes, and none before a [#sync()]. Thread-safe.
public final class Journal implements AutoCloseable {
  private static final long BUFFER_BYTES = 8 << 20;

  /// The minimum number of changes to trim at once, because each range tombstone slows later reads.
  private static final int TRIM_BATCH_SIZE = 1000;

  private final Options options;
  private final WriteOptions writeOptions;
  private final RocksDB db;
  private long trimmed;

  public Journal(Path directory) throws IOException {
    RocksDB.loadLibrary();
    options =
        new Options()
            .setCreateIfMissing(true)
            .setWriteBufferSize(BUFFER_BYTES)
            .setKeepLogFileNum(2);
    writeOptions = new WriteOptions();
    String path = Files.createDirectories(directory).toString();
    db = callRocksDb(() -> RocksDB.open(options, path));
  }

  private interface Access<T> {
    T run() throws RocksDBException;
  }

  private static <T> T callRocksDb(Access<T> access) throws IOException {
    try {
      return access.run();
    } catch (RocksDBException failed) {
      throw new IOException(
          "the importer cannot access its journal: " + failed.getMessage(), failed);
    }
  }

  /// Encodes a position. The leading zero byte sorts it before all record names.
  private static byte[] key(long position) {
    return ByteBuffer.allocate(1 + Long.BYTES).put((byte) 0).putLong(position).array();
  }

  /// Returns a named record, or empty bytes if it was never written.
  public ByteString get(String name) throws IOException {
    return callRocksDb(() ->
        Optional.ofNullable(db.get(name.getBytes(UTF_8)))
            .map(ByteString::copyFrom)
            .orElse(ByteString.EMPTY));
  }

  public Optional<ByteString> get(long position) throws IOException {
    return callRocksDb(() -> Optional.ofNullable(db.get(key(position))).map(ByteString::copyFrom));
  }

  /// Atomically writes a named record and consecutive changes starting at position `first`.
  public void put(String name, MessageLite value, long first, List<? extends MessageLite> changes)
      throws IOException {
    var _ =
        callRocksDb(() -> {
          try (WriteBatch batch = new WriteBatch()) {
            batch.put(name.getBytes(UTF_8), value.toByteArray());
            for (int i = 0; i < changes.size(); i++) {
              batch.put(key(first + i), changes.get(i).toByteArray());
            }
            db.write(writeOptions, batch);
            return db;
          }
        });
  }

  /// Writes a named record and fsyncs it.
  public void put(String name, MessageLite value) throws IOException {
    put(name, value, 0, List.of());
    sync();
  }

  public void sync() throws IOException {
    var _ =
        callRocksDb(() -> {
          db.syncWal();
          return db;
        });
  }

  /// Reads the changes from `first` to at most `last`: as many as fit in `bytesMax`, but at least
  /// one.
  ///
  /// @throws IOException on an I/O error, or if a change is missing
  public List<ByteString> read(long first, long last, int bytesMax) throws IOException {
    List<ByteString> changes = new ArrayList<>();
    long bytes = 0;
    for (long position = first; position <= last; position++) {
      ByteString change =
          get(position)
              .orElseThrow(() ->
                  Feed.permanentFailure(
                      "the importer's journal is missing changes that the new cluster needs"));
      bytes += change.size();
      if (bytes > bytesMax && !changes.isEmpty()) {
        break;
      }
      changes.add(change);
    }
    return changes;
  }

  /// Discards the changes before a position, once enough have accumulated.
  public synchronized void trim(long position) throws IOException {
    if (position - trimmed >= TRIM_BATCH_SIZE) {
      trimmed =
          callRocksDb(() -> {
            db.deleteRange(key(trimmed), key(position));
            return position;
          });
    }
  }

  /// Closes the journal. No other thread may be using it.
  @Override
  public void close() {
    db.close();
    writeOptions.close();
    options.close();
  }
}
