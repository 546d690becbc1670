package io.coxswain.server.storage.mvcc;

import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Cursor;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.KeyTree;
import io.coxswain.server.storage.mvcc.index.Varints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The set of keys that existed at one revision.
sealed interface KeysAtRevision {
  int BATCH_KEYS_MAX = 200;
  int BATCH_KEY_BYTES_MAX = 64 << 10;

  /// [#nextBatch] stops after skipping this many consecutive keys.
  int SKIPPED_MAX = 1000;

  /// Passes the keys of a range to the callback in order, until it returns false.
  ///
  /// @return false if the callback stopped the scan
  boolean scan(KeyRange span, KeyScanVisitor visitor);

  /// Returns the number of keys in the range.
  long count(KeyRange span);

  /// Whether counting takes no longer than looking up a key.
  boolean hasFastCount();

  /// Returns the estimated cost of scanning one key, in the units of [ReadCost#nanos()].
  long nanosPerKey();

  /// Receives the keys of a scan.
  interface KeyScanVisitor {
    /// @param meta null for a scanned key that did not exist at the revision
    /// @return whether to continue the scan
    boolean visit(byte[] key, @Nullable KeyMeta meta);
  }

  /// Like [#scan(KeyRange, KeyScanVisitor)], but omits the keys that did not exist at the revision.
  default boolean visit(KeyRange span, Predicate<Row> visitor) {
    return scan(span, (key, meta) -> meta == null || visitor.test(new Row(key, meta)));
  }

  /// Returns the first few matching keys of a range. No cursor stays open; the caller continues
  /// with a range that starts after the last returned key.
  ///
  /// @param filter selects the keys to return
  /// @return an empty list if no key matches among the first [#SKIPPED_MAX] keys
  default List<Row> nextBatch(KeyRange span, Predicate<Row> filter) {
    List<Row> next = new ArrayList<>();
    int[] skipped = {0};
    int[] bytes = {0};
    scan(
        span,
        (key, meta) -> {
          skipped[0]++;
          Row row = meta == null ? null : new Row(key, meta);
          if (row != null && filter.test(row)) {
            next.add(row);
            bytes[0] += key.length;
            skipped[0] = 0;
          }
          return next.size() < BATCH_KEYS_MAX
              && bytes[0] < BATCH_KEY_BYTES_MAX
              && skipped[0] < SKIPPED_MAX;
        });
    return next;
  }

  /// A key and its metadata.
  final class Row {
    private final byte[] key;
    private final KeyMeta meta;

    Row(byte[] key, KeyMeta meta) {
      this.key = key;
      this.meta = meta;
    }

    byte[] key() {
      return key;
    }

    KeyMeta meta() {
      return meta;
    }
  }

  /// The keys of an in-memory tree. A scan costs O(log n) plus the number of rows.
  record OfTree(KeyTree tree) implements KeysAtRevision {
    @Override
    public boolean scan(KeyRange span, KeyScanVisitor visitor) {
      KeyTree.Walk walk = tree.walk(span);
      while (walk.next()) {
        if (!visitor.visit(walk.key(), walk.meta())) {
          return false;
        }
      }
      return true;
    }

    @Override
    public boolean hasFastCount() {
      return true;
    }

    @Override
    public long nanosPerKey() {
      return ReadCost.KEY_IN_MEMORY_NANOS;
    }

    @Override
    public long count(KeyRange span) {
      return tree.count(span);
    }
  }

  /// The keys of an older revision, read from the key index on disk. A scan costs a seek for each
  /// key in the range, including deleted keys.
  record OfIndex(StateStore.View view, long revision) implements KeysAtRevision {
    /// For up to about this many entries, stepping the cursor is cheaper than a seek.
    private static final int STEPS_BEFORE_SEEK = 4;

    @Override
    public long count(KeyRange span) {
      long[] count = {0};
      visit(
          span,
          _ -> {
            count[0]++;
            return true;
          });
      return count[0];
    }

    @Override
    public boolean hasFastCount() {
      return false;
    }

    @Override
    public long nanosPerKey() {
      return ReadCost.KEY_ON_DISK_NANOS;
    }

    @Override
    public boolean scan(KeyRange span, KeyScanVisitor visitor) {
      if (span.isEmpty()) {
        return true;
      }
      Optional<byte[]> end = Optional.ofNullable(span.endKeyBytes()).map(IndexKey::lowerBound);
      try (Cursor cursor =
          view.scan(Family.KEY_INDEX, IndexKey.lowerBound(span.startKeyBytes()), end)) {
        boolean positioned = cursor.next();
        while (positioned) {
          byte[] newest = cursor.key();
          byte[] key = IndexKey.keyOf(newest);
          if (IndexKey.revisionOf(newest).main() > revision) {
            positioned = skipTo(cursor, IndexKey.seekKeyAt(key, revision));
          }
          boolean found = positioned && IndexKey.haveSameKey(cursor.key(), newest);
          if (!visitor.visit(key, found ? metaIfLive(cursor.value()) : null)) {
            return false;
          }
          if (found) {
            positioned =
                cursor.next()
                    && (!IndexKey.haveSameKey(cursor.key(), newest)
                        || skipTo(cursor, IndexKey.upperBound(key)));
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read the key index", e);
      }
      return true;
    }

    private static @Nullable KeyMeta metaIfLive(byte[] value) {
      KeyMeta meta = KeyMeta.readFrom(new Varints.Reader(value, 0));
      return meta.isTombstone() ? null : meta;
    }

    /// Advances the cursor to the first entry at or after `target`, unless it is already there.
    private static boolean skipTo(Cursor cursor, byte[] target) throws IOException {
      for (int i = 0; i < STEPS_BEFORE_SEEK; i++) {
        if (Arrays.compareUnsigned(cursor.key(), target) >= 0) {
          return true;
        }
        if (!cursor.next()) {
          return false;
        }
      }
      return Arrays.compareUnsigned(cursor.key(), target) >= 0 || cursor.seek(target);
    }
  }
}
