package io.coxswain.tools.keys;

import com.google.protobuf.ByteString;

/// One key or all keys with a prefix, in the form of etcd's `RangeRequest`.
public record KeyRange(ByteString key, ByteString end) {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  public static KeyRange single(ByteString key) {
    return new KeyRange(key, ByteString.EMPTY);
  }

  public static KeyRange prefix(ByteString prefix) {
    for (int last = prefix.size() - 1; last >= 0; last--) {
      if (prefix.byteAt(last) != (byte) 0xff) {
        byte[] end = prefix.substring(0, last + 1).toByteArray();
        end[last]++;
        return new KeyRange(prefix, ByteString.copyFrom(end));
      }
    }
    return new KeyRange(prefix, ZERO);
  }

  /// The first key after `key`.
  static ByteString successor(ByteString key) {
    return key.concat(ZERO);
  }

  boolean contains(ByteString other) {
    return end.isEmpty() ? other.equals(key) : other.startsWith(key);
  }
}
