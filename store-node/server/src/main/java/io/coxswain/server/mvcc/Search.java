package io.coxswain.server.mvcc;

import io.coxswain.server.keys.KeyRange;
import io.coxswain.server.mvcc.KeysAt.Row;
import io.coxswain.server.mvcc.index.KeyMeta;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Finds and counts the keys of a range query, in steps of bounded time.
final class Search {
  private final RangeQuery query;
  private final KeysAt keys;

  /// Null for a count-only query.
  private final @Nullable Selection selection;

  /// The matching keys that follow a long run of skipped keys; see [#distant()].
  private final Queue<byte[]> distant = new ArrayDeque<>();

  private KeyRange rest;
  private byte[] last = {};
  private boolean choosing;
  private boolean over;
  private long spent;
  private long count;
  private int passed;

  private final KnownCounts pages;
  private OptionalLong knownCount = OptionalLong.empty();

  /// The first key beyond the limit, with which the next page starts.
  private byte @Nullable [] nextPage;

  private long countBeforeNextPage;

  Search(RangeQuery query, KeysAt keys, @Nullable Selection selection, KnownCounts pages) {
    this.pages = pages;
    this.query = query;
    this.keys = keys;
    this.selection = selection;
    this.choosing = selection != null;
    this.rest = KeyRange.of(query.key(), query.rangeEnd());
  }

  /// Runs one step of the search.
  ///
  /// @param nanosMax the time budget, as in [ReadCost#nanos()]
  /// @return whether the search is complete
  boolean step(long nanosMax) {
    long before = spent;
    if (!over && isLooking()) {
      over =
          keys.look(
              rest,
              (key, meta) -> {
                last = key;
                take(key, meta);
                return isLooking() && spent - before <= nanosMax;
              });
      if (!over && isLooking()) {
        rest = rest.after(last);
        return false;
      }
    }
    if (!over) {
      count = knownCount.orElseGet(() -> keys.count(KeyRange.of(query.key(), query.rangeEnd())));
      over = true;
    }
    if (nextPage != null) {
      pages.remember(nextPage, count - countBeforeNextPage);
    }
    return true;
  }

  private boolean isLooking() {
    return choosing || (!keys.countsAtOnce() && knownCount.isEmpty());
  }

  private void take(byte[] key, @Nullable KeyMeta meta) {
    spent += keys.nanosPerKey();
    passed++;
    if (meta == null) {
      return;
    }
    if (count == 0 && !keys.countsAtOnce()) {
      knownCount = pages.find(key);
    }
    count++;
    if (choosing && selection != null) {
      long before = selection.matching();
      choosing = selection.offer(new Row(key, meta));
      if (!choosing) {
        nextPage = key;
        countBeforeNextPage = count - 1;
      }
      if (selection.matching() > before) {
        spent += selection.readsToChoose() ? ReadCost.nanosOfValue(meta.storedBytes()) : 0;
        if (passed > KeysAt.PASSED_MAX) {
          distant.add(key);
        }
        passed = 0;
      }
    }
  }

  /// Returns the number of keys in the range. Valid once the search is complete.
  long count() {
    return count;
  }

  /// Returns the estimated time spent so far, as in [ReadCost#nanos()].
  long spent() {
    return spent;
  }

  /// Returns the keys at which to resume when [KeysAt#next] stops in a long run of skipped keys.
  /// Valid once the search is complete.
  Queue<byte[]> distant() {
    return distant;
  }
}
