package io.coxswain.server.base.keys;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A half-open range of keys.
///
/// @param from the first key
/// @param to the first key after the range; empty if the range has no end
public record KeyRange(ByteString from, Optional<ByteString> to) {
  /// The order of keys.
  public static final Comparator<ByteString> BYTEWISE =
      ByteString.unsignedLexicographicalComparator();

  /// Every possible key.
  public static final KeyRange ALL = new KeyRange(ByteString.EMPTY, Optional.empty());

  private static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

  /// Reads etcd's `key` and `range_end`.
  ///
  /// @param rangeEnd empty for the one key, a single zero byte for all keys from `key` on, otherwise the exclusive end
  public static KeyRange of(ByteString key, ByteString rangeEnd) {
    if (rangeEnd.isEmpty()) {
      return ofKey(key);
    }
    return new KeyRange(key, rangeEnd.equals(ZERO_BYTE) ? Optional.empty() : Optional.of(rangeEnd));
  }

  /// The range of exactly one key.
  public static KeyRange ofKey(ByteString key) {
    return new KeyRange(key, Optional.of(successor(key)));
  }

  /// Returns the smallest key that is greater than `key`.
  public static ByteString successor(ByteString key) {
    return key.concat(ZERO_BYTE);
  }

  /// The range of all keys that start with a prefix.
  public static KeyRange ofPrefix(ByteString prefix) {
    for (int last = prefix.size() - 1; last >= 0; last--) {
      if (prefix.byteAt(last) != (byte) 0xFF) {
        byte[] end = prefix.substring(0, last + 1).toByteArray();
        end[last]++;
        return new KeyRange(prefix, Optional.of(ByteString.copyFrom(end)));
      }
    }
    return new KeyRange(prefix, Optional.empty());
  }

  /// Returns the part of this range after `key`, which must be in the range.
  public KeyRange startingAfter(byte[] key) {
    return startingAt(Arrays.copyOf(key, key.length + 1));
  }

  /// Returns the part of this range that starts at `key`, which must be in the range.
  public KeyRange startingAt(byte[] key) {
    return new KeyRange(ByteString.copyFrom(key), to);
  }

  /// The `range_end` of a request for this range, whose `key` is [#from()].
  public ByteString rangeEnd() {
    return isSingleKey() ? ByteString.EMPTY : to.orElse(ZERO_BYTE);
  }

  /// A copy of the first key.
  public byte[] startKeyBytes() {
    return from.toByteArray();
  }

  /// A copy of the end, or null if the range has no end.
  public byte @Nullable [] endKeyBytes() {
    return to.isPresent() ? to.get().toByteArray() : null;
  }

  /// Whether no key can lie in this range.
  public boolean isEmpty() {
    return !endsAfter(from);
  }

  /// Whether this is the range of exactly one key.
  public boolean isSingleKey() {
    return to.isPresent()
        && to.get().size() == from.size() + 1
        && to.get().byteAt(from.size()) == 0
        && to.get().startsWith(from);
  }

  public boolean contains(ByteString key) {
    return BYTEWISE.compare(from, key) <= 0 && endsAfter(key);
  }

  public boolean endsAfter(ByteString key) {
    return to.isEmpty() || BYTEWISE.compare(key, to.get()) < 0;
  }
}
