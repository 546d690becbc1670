package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.Revision;
import io.coxswain.server.storage.mvcc.index.Varints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/// A record of the `HISTORY` family, which holds the state of one key at one revision.
///
/// It starts with three [Varints] numbers: the main and sub-revision of the record that it
/// replaced, and the superseded-bytes counter. The `KeyValue` message follows exactly as etcd
/// stores it, because HashKV covers those bytes.
final class HistoryRecord {
  private final Revision previous;
  private final long supersededBytes;
  private final byte[] encoded;
  private final int messageStart;
  private final int end;

  private HistoryRecord(
      Revision previous, long supersededBytes, byte[] encoded, int messageStart, int end) {
    this.previous = previous;
    this.supersededBytes = supersededBytes;
    this.encoded = encoded;
    this.messageStart = messageStart;
    this.end = end;
  }

  static byte[] encode(Revision previous, long supersededBytes, KeyValue keyValue) {
    Varints header = new Varints(24);
    header.writeLong(previous.main()).writeLong(previous.sub()).writeLong(supersededBytes);
    int length = keyValue.getSerializedSize();
    byte[] encoded = Arrays.copyOf(header.toBytes(), header.size() + length);
    try {
      keyValue.writeTo(CodedOutputStream.newInstance(encoded, header.size(), length));
    } catch (IOException e) {
      throw new UncheckedIOException("a history record is larger than its computed size", e);
    }
    return encoded;
  }

  /// Writes a record and its entry in the key index.
  ///
  /// @param before the key's previous metadata; null if the key did not exist
  /// @return the updated counters
  static Counters write(
      StateStore.Batch batch,
      Counters countersBefore,
      byte[] key,
      @Nullable KeyMeta before,
      KeyMeta meta,
      KeyValue stored) {
    HistoryKey historyKey = new HistoryKey(meta.modRevision(), meta.isTombstone());
    int length = HistoryKey.LENGTH + (meta.isTombstone() ? 1 : 0) + meta.storedBytes();
    long superseded = before == null ? 0 : HistoryKey.LENGTH + before.storedBytes();
    Counters counters =
        countersBefore.plusRecord(length, superseded + (meta.isTombstone() ? length : 0));
    Revision replaced = before == null ? Revision.NONE : before.modRevision();
    batch.put(
        Family.HISTORY, historyKey.encode(), encode(replaced, counters.supersededBytes(), stored));
    Varints packed = new Varints(32);
    meta.writeTo(packed);
    batch.put(Family.KEY_INDEX, IndexKey.encode(key, meta.modRevision()), packed.toBytes());
    return counters;
  }

  static HistoryRecord decode(byte[] encoded) {
    return decode(encoded, encoded.length);
  }

  /// Decodes the first `length` bytes of a buffer. The record is valid until the buffer is reused.
  static HistoryRecord decode(byte[] encoded, int length) {
    Varints.Reader in = new Varints.Reader(encoded, 0);
    Revision previous = new Revision(in.readLong(), in.readLong());
    long supersededBytes = in.readLong();
    return new HistoryRecord(previous, supersededBytes, encoded, in.position(), length);
  }

  /// Returns the revision of the key's previous record, or [Revision#NONE] if the key did not
  /// exist. Compaction and `prev_kv` follow this pointer instead of searching.
  Revision previousRevision() {
    return previous;
  }

  /// Returns the running total of the bytes in overwritten or deleted records, as of this record.
  /// That is the total that compactions have freed once the history is compacted up to this record.
  long supersededBytes() {
    return supersededBytes;
  }

  /// Parses the stored `KeyValue` message. For a tombstone, only its key is set.
  KeyValue keyValue() {
    try {
      return KeyValue.parser().parseFrom(encoded, messageStart, storedBytes());
    } catch (InvalidProtocolBufferException e) {
      throw StateDamage.fault("a history record is not a KeyValue message");
    }
  }

  /// Returns the key without parsing the value. It is the first field of the message.
  byte[] key() {
    try {
      CodedInputStream in = CodedInputStream.newInstance(encoded, messageStart, storedBytes());
      if (WireFormat.getTagFieldNumber(in.readTag()) != KeyValue.KEY_FIELD_NUMBER) {
        throw StateDamage.fault("a history record has no key");
      }
      return in.readByteArray();
    } catch (IOException e) {
      throw StateDamage.fault("a history record is not a KeyValue message");
    }
  }

  /// Length of the stored `KeyValue` message.
  int storedBytes() {
    return end - messageStart;
  }

  /// The stored `KeyValue` message.
  ByteString serializedKeyValue() {
    return UnsafeByteOperations.unsafeWrap(encoded, messageStart, storedBytes());
  }

  /// Whether this is a keyless record that only preserves the revision after a restore with
  /// `--bump-revision`. etcd never compacts the last such marker, and includes it in the hash.
  boolean isRevisionMarker() {
    return storedBytes() == 0;
  }

  void addMessageTo(Checksum checksum) {
    checksum.update(encoded, messageStart, storedBytes());
  }
}
