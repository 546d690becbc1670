package io.coxswain.server.statemachine.auth;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// A table of users or of roles by name, kept in memory and under a key prefix in the `AUTH`
/// family. Only the applier changes it; any thread may read it.
///
/// @param <T> the record type
final class AuthRecordTable<T extends MessageLite> {
  /// The memory limit of one table, which is held entirely in memory. The size estimate is
  /// deterministic, so all members reject the same requests.
  static final long BYTES_MAX = 4 << 20;

  /// The memory overhead of a record and its map entry.
  private static final int RECORD_BYTES = 250;

  /// The memory overhead of each role of a user, or each permission of a role.
  private static final int ELEMENT_BYTES = 150;

  private final ByteString prefix;
  private final Parser<T> parser;
  private final ToIntFunction<T> elements;
  private final NavigableMap<ByteString, T> byName =
      new ConcurrentSkipListMap<>(ByteString.unsignedLexicographicalComparator());

  private final AtomicLong bytes = new AtomicLong();

  /// @param prefix the key prefix, which no other key in the family may have
  /// @param elements counts the roles or permissions in a record
  AuthRecordTable(String prefix, Parser<T> parser, ToIntFunction<T> elements) {
    this.prefix = ByteString.copyFromUtf8(prefix);
    this.parser = parser;
    this.elements = elements;
  }

  void load(StateStore.View view) throws IOException {
    byte[] end = prefix.toByteArray();
    end[end.length - 1]++;
    try (StateStore.Cursor cursor =
        view.scan(Family.AUTH, prefix.toByteArray(), Optional.of(end))) {
      while (cursor.next()) {
        T record = parser.parseFrom(cursor.value());
        byName.put(ByteString.copyFrom(cursor.key()).substring(prefix.size()), record);
        bytes.addAndGet(bytesOf(record));
      }
    }
  }

  @Nullable T find(ByteString name) {
    return byName.get(name);
  }

  Set<ByteString> names() {
    return byName.keySet();
  }

  Collection<T> all() {
    return byName.values();
  }

  /// Returns the approximate memory of all records.
  long memoryBytes() {
    return bytes.get();
  }

  /// Adds or replaces a record.
  ///
  /// @throws RequestFailed if the table would grow beyond its limit; nothing is changed then
  void put(StateStore.Batch batch, ByteString name, T record) {
    T before = byName.get(name);
    long growth = bytesOf(record) - (before == null ? 0 : bytesOf(before));
    if (growth > 0 && bytes.get() + growth > BYTES_MAX) {
      throw new RequestFailed(WireError.NO_SPACE);
    }
    byte[] stored = record.toByteArray();
    byName.put(ByteString.copyFrom(name.toByteArray()), parseCopy(stored));
    bytes.addAndGet(growth);
    batch.put(Family.AUTH, keyOf(name), stored);
  }

  void delete(StateStore.Batch batch, ByteString name) {
    T removed = byName.remove(name);
    if (removed != null) {
      bytes.addAndGet(-bytesOf(removed));
      batch.delete(Family.AUTH, keyOf(name));
    }
  }

  /// Parses a copy of a record, so that the table does not retain the bytes of the log entry.
  private T parseCopy(byte[] stored) {
    try {
      return parser.parseFrom(stored);
    } catch (InvalidProtocolBufferException impossible) {
      throw new IllegalStateException("what was just written can't be read", impossible);
    }
  }

  private byte[] keyOf(ByteString name) {
    return prefix.concat(name).toByteArray();
  }

  private long bytesOf(T record) {
    return RECORD_BYTES
        + (long) ELEMENT_BYTES * elements.applyAsInt(record)
        + record.getSerializedSize();
  }
}
