package io.coxswain.server.mvcc;

import io.coxswain.server.keys.KeyRange;
import io.coxswain.server.mvcc.index.KeyMeta;
import io.coxswain.server.mvcc.index.KeyTree;
import io.coxswain.server.mvcc.index.Varints;
import io.coxswain.server.world.StateStore;
import io.coxswain.server.world.StateStore.Cursor;
import io.coxswain.server.world.StateStore.Family;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The set of keys that existed at one revision.
sealed interface KeysAt {
  int KEYS_AT_ONCE = 200;
  int KEY_BYTES_AT_ONCE = 64 << 10;

  /// [#next] stops after skipping this many consecutive keys.
  int PASSED_MAX = 1000;

  /// Passes the keys of a range to the callback in order, until it returns false.
  ///
  /// @return false if the callback stopped the scan
  boolean look(KeyRange span, Looker looker);

  /// Returns the number of keys in the range.
  long count(KeyRange span);

  /// Whether counting takes no longer than looking up a key.
  boolean countsAtOnce();

  /// Returns the estimated cost of scanning one key, in the units of [ReadCost#nanos()].
  long nanosPerKey();

  /// Receives the keys of a scan.
  interface Looker {
    /// @param meta null for a scanned key that did not exist at the revision
    /// @return whether to continue the scan
    boolean sees(byte[] key, @Nullable KeyMeta meta);
  }

  /// Like [#look(KeyRange, Looker)], but omits the keys that did not exist at the revision.
  default boolean visit(KeyRange span, Predicate<Row> visitor) {
    return look(span, (key, meta) -> meta == null || visitor.test(new Row(key, meta)));
  }

  /// Returns the first few matching keys of a range. No cursor stays open; the caller continues
  /// with a range that starts after the last returned key.
  ///
  /// @param wanted selects the keys to return
  /// @return an empty list if no key matches among the first [#PASSED_MAX] keys
  default List<Row> next(KeyRange span, Predicate<Row> wanted) {
    List<Row> next = new ArrayList<>();
    int[] passed = {0};
    int[] bytes = {0};
    look(
        span,
        (key, meta) -> {
          passed[0]++;
          Row row = meta == null ? null : new Row(key, meta);
          if (row != null && wanted.test(row)) {
            next.add(row);
            bytes[0] += key.length;
            passed[0] = 0;
          }
          return next.size() < KEYS_AT_ONCE
              && bytes[0] < KEY_BYTES_AT_ONCE
              && passed[0] < PASSED_MAX;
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
  record OfTree(KeyTree tree) implements KeysAt {
    @Override
    public boolean look(KeyRange span, Looker looker) {
      KeyTree.Walk walk = tree.walk(span);
      while (walk.next()) {
        if (!looker.sees(walk.key(), walk.meta())) {
          return false;
        }
      }
      return true;
    }

    @Override
    public boolean countsAtOnce() {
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
  record OfIndex(StateStore.View view, long revision) implements KeysAt {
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
    public boolean countsAtOnce() {
      return false;
    }

    @Override
    public long nanosPerKey() {
      return ReadCost.KEY_ON_DISK_NANOS;
    }

    @Override
    public boolean look(KeyRange span, Looker looker) {
      if (span.isEmpty()) {
        return true;
      }
      Optional<byte[]> end = Optional.ofNullable(span.toBytes()).map(IndexKey::firstOf);
      try (Cursor cursor = view.scan(Family.KEY_INDEX, IndexKey.firstOf(span.fromBytes()), end)) {
        boolean there = cursor.next();
        while (there) {
          byte[] key = IndexKey.keyOf(cursor.key());
          // The newest entry of the key that is not newer than the revision.
          there = skipTo(cursor, IndexKey.newestAt(key, revision));
          boolean wasThere = there && IndexKey.belongsTo(cursor.key(), IndexKey.firstOf(key));
          if (!looker.sees(key, wasThere ? livingMeta(cursor.value()) : null)) {
            return false;
          }
          there = there && skipTo(cursor, IndexKey.behind(key));
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read the key index", e);
      }
      return true;
    }

    private static @Nullable KeyMeta livingMeta(byte[] value) {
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
