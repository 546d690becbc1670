package io.coxswain.server.storage.mvcc;

import io.coxswain.server.storage.mvcc.index.Revision;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Encodes the keys of the `KEY_INDEX` family, which sort by user key and then by descending
/// revision.
///
/// To preserve that order, a zero byte in the user key is escaped as `00 FF`, and the key is
/// terminated by `00 01`. The bitwise complements of the main revision (8 bytes) and the
/// sub-revision (4 bytes) follow, big-endian.
final class IndexKey {
  private static final int REVISION_BYTES = Long.BYTES + Integer.BYTES;
  private static final byte ESCAPED_ZERO = (byte) 0xFF;
  private static final byte END = 1;

  private IndexKey() {}

  static byte[] encode(byte[] key, Revision revision) {
    if (revision.sub() > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "more than %d changes in one transaction".formatted(Integer.MAX_VALUE));
    }
    byte[] encoded = encodePrefix(key, END, REVISION_BYTES);
    ByteBuffer.wrap(encoded, encoded.length - REVISION_BYTES, REVISION_BYTES)
        .putLong(~revision.main())
        .putInt(~(int) revision.sub());
    return encoded;
  }

  /// Returns the seek target for a key's newest entry at or before a main revision.
  static byte[] seekKeyAt(byte[] key, long mainRevision) {
    return encode(key, new Revision(mainRevision, Integer.MAX_VALUE));
  }

  /// Returns the lower bound of a key's entries. The key need not exist.
  static byte[] lowerBound(byte[] key) {
    return encodePrefix(key, END, 0);
  }

  /// Returns a bound after all entries of a key and before those of every greater key.
  static byte[] upperBound(byte[] key) {
    return encodePrefix(key, (byte) (END + 1), 0);
  }

  /// Whether an index entry belongs to the same user key as a well-formed one.
  static boolean haveSameKey(byte[] encoded, byte[] wellFormed) {
    int length = wellFormed.length - REVISION_BYTES;
    return encoded.length == wellFormed.length
        && Arrays.equals(encoded, 0, length, wellFormed, 0, length);
  }

  static byte[] keyOf(byte[] encoded) {
    int length = encoded.length - REVISION_BYTES - 2;
    if (length < 0 || encoded[length] != 0 || encoded[length + 1] != END) {
      throw StateDamage.fault("an index key of %d bytes is malformed".formatted(encoded.length));
    }
    int zeros = 0;
    for (int i = 0; i < length; i++) {
      zeros += encoded[i] == 0 ? 1 : 0;
    }
    if (zeros == 0) {
      return Arrays.copyOf(encoded, length);
    }
    byte[] key = new byte[length - zeros];
    for (int from = 0, to = 0; to < key.length; from++, to++) {
      key[to] = encoded[from];
      from += encoded[from] == 0 ? 1 : 0; // skip the escape byte
    }
    return key;
  }

  static Revision revisionOf(byte[] encoded) {
    ByteBuffer revision = ByteBuffer.wrap(encoded, encoded.length - REVISION_BYTES, REVISION_BYTES);
    return new Revision(~revision.getLong(), ~revision.getInt());
  }

  private static byte[] encodePrefix(byte[] key, byte end, int suffixBytes) {
    int zeros = 0;
    for (byte b : key) {
      zeros += b == 0 ? 1 : 0;
    }
    byte[] start = new byte[key.length + zeros + 2 + suffixBytes];
    int position = 0;
    for (byte b : key) {
      start[position++] = b;
      if (b == 0) {
        start[position++] = ESCAPED_ZERO;
      }
    }
    start[position + 1] = end;
    return start;
  }
}
