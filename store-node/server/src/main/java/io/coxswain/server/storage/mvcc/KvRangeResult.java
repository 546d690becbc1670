package io.coxswain.server.storage.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import java.util.List;

/// The result of a range read.
///
/// @param revision the store's current revision, for the response header
/// @param keyValues the key-values after sorting and limiting
/// @param more whether the limit truncated the result
/// @param count the number of keys in the range, ignoring the limit and the filters
public record KvRangeResult(long revision, List<KeyValue> keyValues, boolean more, long count) {
  public KvRangeResult {
    keyValues = List.copyOf(keyValues);
  }
}
