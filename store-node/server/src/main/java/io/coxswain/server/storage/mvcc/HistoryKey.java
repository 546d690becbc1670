package io.coxswain.server.storage.mvcc;

import io.coxswain.server.storage.mvcc.index.Revision;
import java.nio.ByteBuffer;

/// The key of a record in the `HISTORY` family: the main revision, `_` and the sub-revision, both
/// big-endian, followed by `t` for a tombstone. It must match the key in etcd's `key` bucket,
/// because HashKV covers these bytes.
///
/// @param tombstone whether the record is a deletion
record HistoryKey(Revision revision, boolean tombstone) {
  static final int LENGTH = 17;
  private static final byte SEPARATOR = '_';
  private static final byte TOMBSTONE_MARK = 't';

  /// Returns the smallest key of a main revision, for use as a scan bound.
  static byte[] firstKeyOf(long mainRevision) {
    return encode(mainRevision, 0, false);
  }

  byte[] encode() {
    return encode(revision.main(), revision.sub(), tombstone);
  }

  private static byte[] encode(long main, long sub, boolean tombstone) {
    ByteBuffer bytes = ByteBuffer.allocate(tombstone ? LENGTH + 1 : LENGTH);
    bytes.putLong(main).put(SEPARATOR).putLong(sub);
    if (tombstone) {
      bytes.put(TOMBSTONE_MARK);
    }
    return bytes.array();
  }

  static boolean isWellFormed(byte[] encoded) {
    return (encoded.length == LENGTH
            || (encoded.length == LENGTH + 1 && encoded[LENGTH] == TOMBSTONE_MARK))
        && encoded[Long.BYTES] == SEPARATOR;
  }

  static HistoryKey decode(byte[] encoded) {
    ByteBuffer bytes = ByteBuffer.wrap(encoded);
    boolean tombstone = encoded.length > LENGTH;
    if (!isWellFormed(encoded)) {
      throw StateDamage.fault("a history key of %d bytes is malformed".formatted(encoded.length));
    }
    return new HistoryKey(new Revision(bytes.getLong(0), bytes.getLong(Long.BYTES + 1)), tombstone);
  }
}
