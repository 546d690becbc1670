package io.coxswain.operator.storeclient;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.nio.charset.StandardCharsets;

/// A role's permission for a key range.
///
/// @param key the inclusive start of the range
/// @param rangeEnd the exclusive end; empty means only `key`, and a single zero byte means no upper
///     bound
public record Permission(Access access, ByteString key, ByteString rangeEnd) {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /// The kind of access that is allowed.
  public enum Access {
    READ,
    WRITE,
    READ_WRITE
  }

  /// A permission for a single key.
  public static Permission ofKey(String key, Access access) {
    return new Permission(access, ByteString.copyFromUtf8(key), ByteString.EMPTY);
  }

  /// A permission for all keys with this prefix. An empty prefix matches every key.
  public static Permission ofPrefix(String prefix, Access access) {
    if (prefix.isEmpty()) {
      return new Permission(access, ZERO, ZERO);
    }
    byte[] end = prefix.getBytes(StandardCharsets.UTF_8);
    end[end.length - 1]++; // UTF-8 never contains 0xFF, so this cannot overflow.
    return new Permission(access, ByteString.copyFromUtf8(prefix), ByteString.copyFrom(end));
  }

  /// Returns a permission for the same range that also allows `other`.
  public Permission withAddedAccess(Access other) {
    return new Permission(access == other ? access : Access.READ_WRITE, key, rangeEnd);
  }

  /// Whether both cover the same key range. A role has at most one permission per range.
  public boolean hasSameRange(Permission other) {
    return key.equals(other.key) && rangeEnd.equals(other.rangeEnd);
  }

  @Override
  public String toString() {
    return "%s from '%s' to '%s'"
        .formatted(access, TextFormat.escapeBytes(key), TextFormat.escapeBytes(rangeEnd));
  }
}
