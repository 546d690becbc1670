package io.coxswain.server.limits.usage;

import com.google.protobuf.ByteString;

/// Cuts keys to their prefixes, as `usage.proto` defines them.
///
/// @param depth from 1 to [#DEPTH_MAX]
public record Prefixes(int depth) {
  static final int DEPTH_MAX = 16;
  private static final int BYTES_MAX = 128;

  public Prefixes {
    if (depth < 1 || depth > DEPTH_MAX) {
      throw new IllegalArgumentException(
          "depth is %d, and must be from 1 to %d".formatted(depth, DEPTH_MAX));
    }
  }

  /// Returns the key's prefix, which is empty if the key has no slash.
  ByteString prefixOf(ByteString key) {
    int end = 0;
    int slashes = 0;
    for (int i = 0; i < Math.min(key.size(), BYTES_MAX) && slashes < depth; i++) {
      if (key.byteAt(i) == '/') {
        end = i + 1;
        slashes += i == 0 ? 0 : 1;
      }
    }
    return copyFirstBytes(key, end);
  }

  /// Copies the first bytes of a key, so that the rest of a long key is not retained.
  static ByteString copyFirstBytes(ByteString key, int bytesMax) {
    return ByteString.copyFrom(key.substring(0, Math.min(key.size(), bytesMax)).toByteArray());
  }
}
