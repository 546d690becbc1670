package io.coxswain.tools.keys;

import static io.coxswain.server.keys.KeyRange.ofPrefix;

import com.google.protobuf.ByteString;

/// One key or all keys with a prefix, in the form of etcd's `RangeRequest`.
public record KeyRange(ByteString key, ByteString end) {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  public static KeyRange single(ByteString key) {
    return new KeyRange(key, ByteString.EMPTY);
  }

  public static KeyRange prefix(ByteString prefix) {
    return new KeyRange(prefix, ofPrefix(prefix).to().orElse(ZERO));
  }

  /// The first key after `key`.
  static ByteString successor(ByteString key) {
    return key.concat(ZERO);
  }

  boolean contains(ByteString other) {
    return end.isEmpty() ? other.equals(key) : other.startsWith(key);
  }
}
