package io.coxswain.server.storage.mvcc;

import java.util.OptionalLong;

/// Caches the key counts from earlier pages of a paginated list, for one range end and revision.
interface KnownCounts {
  /// Caches nothing. Use it where all members must compute the same read cost, which therefore must
  /// not depend on earlier reads.
  KnownCounts NONE =
      new KnownCounts() {
        @Override
        public OptionalLong find(byte[] from) {
          return OptionalLong.empty();
        }

        @Override
        public void cacheCount(byte[] from, long count) {}
      };

  /// The number of keys from `from` to the end of the range, if it is known.
  OptionalLong find(byte[] from);

  void cacheCount(byte[] from, long count);
}
