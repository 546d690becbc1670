package io.coxswain.cli.keys;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.cli.cluster.UserError;

/// One key or all keys with a prefix, as the `key` and `range_end` of an etcd request.
public record KeySpan(ByteString key, ByteString rangeEnd) {
  /// The smallest key. As a `range_end`, it means that the range has no end.
  static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

  public static KeySpan ofKey(ByteString key) {
    if (key.isEmpty()) {
      throw new UserError("the key must not be empty.");
    }
    return new KeySpan(key, ByteString.EMPTY);
  }

  /// The empty prefix selects all keys.
  public static KeySpan ofPrefix(ByteString prefix) {
    for (int last = prefix.size() - 1; last >= 0; last--) {
      if (prefix.byteAt(last) != (byte) 0xff) {
        byte[] end = prefix.substring(0, last + 1).toByteArray();
        end[last]++;
        return new KeySpan(prefix, ByteString.copyFrom(end));
      }
    }
    return new KeySpan(prefix.isEmpty() ? ZERO_BYTE : prefix, ZERO_BYTE);
  }

  public RangeRequest.Builder newRangeRequest() {
    return RangeRequest.newBuilder().setKey(key).setRangeEnd(rangeEnd);
  }
}
