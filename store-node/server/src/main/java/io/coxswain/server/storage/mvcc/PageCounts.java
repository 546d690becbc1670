package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;

/// Caches the number of keys that remain after recently served pages of paginated lists. Each page
/// must report the number of keys from its start to the end of the range. At an older revision,
/// that count is read from disk, so without this cache a list would take quadratic time. A count at
/// a fixed revision never changes. Thread-safe.
final class PageCounts {
  private static final int PAGES_MAX = 256;
  private static final int KEY_BYTES_MAX = 2048;

  private final SequencedMap<RemainingRange, Long> counts = new LinkedHashMap<>();

  private record RemainingRange(long revision, ByteString from, ByteString rangeEnd) {}

  /// @param current the revision to use if the query specifies none
  KnownCounts forQuery(RangeQuery query, long current) {
    long revision = query.revision() > 0 ? query.revision() : current;
    return new KnownCounts() {
      @Override
      public OptionalLong find(byte[] from) {
        return get(revision, from, query.rangeEnd());
      }

      @Override
      public void cacheCount(byte[] from, long count) {
        put(revision, from, query.rangeEnd(), count);
      }
    };
  }

  private synchronized OptionalLong get(long revision, byte[] from, ByteString rangeEnd) {
    Long count = counts.get(new RemainingRange(revision, ByteString.copyFrom(from), rangeEnd));
    return count == null ? OptionalLong.empty() : OptionalLong.of(count);
  }

  private synchronized void put(long revision, byte[] from, ByteString rangeEnd, long count) {
    if (from.length + rangeEnd.size() <= KEY_BYTES_MAX) {
      // Copy the key, so that the cache does not retain the request buffer.
      ByteString end = ByteString.copyFrom(rangeEnd.asReadOnlyByteBuffer());
      counts.putLast(new RemainingRange(revision, ByteString.copyFrom(from), end), count);
      if (counts.size() > PAGES_MAX) {
        counts.pollFirstEntry();
      }
    }
  }
}
