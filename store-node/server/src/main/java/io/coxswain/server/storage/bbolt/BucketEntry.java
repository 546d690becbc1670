package io.coxswain.server.storage.bbolt;

import com.google.protobuf.ByteString;

/// A key of a bucket with its value.
public record BucketEntry(ByteString key, ByteString value) {
  /// Creates an entry with a UTF-8 key.
  public static BucketEntry of(String key, ByteString value) {
    return new BucketEntry(ByteString.copyFromUtf8(key), value);
  }
}
