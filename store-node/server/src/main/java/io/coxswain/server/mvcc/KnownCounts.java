package io.coxswain.server.mvcc;

import java.util.OptionalLong;

/// The key counts that earlier pages have found, for one range end at one revision.
interface KnownCounts {
  /// For reads whose cost must not depend on earlier reads, because all members have to agree on it.
  KnownCounts NONE =
      new KnownCounts() {
        @Override
        public OptionalLong find(byte[] from) {
          return OptionalLong.empty();
        }

        @Override
        public void remember(byte[] from, long count) {}
      };

  /// The number of keys from `from` to the end of the range, if it is known.
  OptionalLong find(byte[] from);

  void remember(byte[] from, long count);
}
