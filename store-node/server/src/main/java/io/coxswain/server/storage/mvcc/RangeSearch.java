package io.coxswain.server.storage.mvcc;

import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.storage.mvcc.KeysAtRevision.Row;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Finds and counts the keys of a range query, in steps of bounded time.
final class RangeSearch {
  private final RangeQuery query;
  private final KeysAtRevision keys;

  /// Collects the keys of the result; null for a count-only query.
  private final @Nullable RangeSelection selection;

  /// The matching keys that follow a long run of skipped keys; see [#resumeKeys()].
  private final Queue<byte[]> resumeKeys = new ArrayDeque<>();

  private KeyRange remainingRange;
  private byte[] last = {};
  private boolean selecting;
  private boolean finished;
  private long spentNanos;
  private long count;
  private int skipped;

  private final KnownCounts pages;
  private OptionalLong knownCount = OptionalLong.empty();

  /// The first key beyond the limit, with which the next page starts.
  private byte @Nullable [] nextPage;

  private long countBeforeNextPage;

  RangeSearch(
      RangeQuery query,
      KeysAtRevision keys,
      @Nullable RangeSelection selection,
      KnownCounts pages) {
    this.pages = pages;
    this.query = query;
    this.keys = keys;
    this.selection = selection;
    this.selecting = selection != null;
    this.remainingRange = KeyRange.of(query.key(), query.rangeEnd());
  }

  /// Runs one step of the search.
  ///
  /// @param nanosMax the time budget, as in [ReadCost#nanos()]
  /// @return whether the search is complete
  boolean step(long nanosMax) {
    long before = spentNanos;
    if (!finished && needsMoreKeys()) {
      finished =
          keys.scan(
              remainingRange,
              (key, meta) -> {
                last = key;
                processKey(key, meta);
                return needsMoreKeys() && spentNanos - before <= nanosMax;
              });
      if (!finished && needsMoreKeys()) {
        remainingRange = remainingRange.startingAfter(last);
        return false;
      }
    }
    if (!finished) {
      count = knownCount.orElseGet(() -> keys.count(KeyRange.of(query.key(), query.rangeEnd())));
      finished = true;
    }
    if (nextPage != null) {
      pages.cacheCount(nextPage, count - countBeforeNextPage);
    }
    return true;
  }

  private boolean needsMoreKeys() {
    return selecting || (!keys.hasFastCount() && knownCount.isEmpty());
  }

  private void processKey(byte[] key, @Nullable KeyMeta meta) {
    spentNanos += keys.nanosPerKey();
    skipped++;
    if (meta == null) {
      return;
    }
    if (count == 0 && !keys.hasFastCount()) {
      knownCount = pages.find(key);
    }
    count++;
    if (selecting && selection != null) {
      long before = selection.matchCount();
      selecting = selection.offer(new Row(key, meta));
      if (!selecting) {
        nextPage = key;
        countBeforeNextPage = count - 1;
      }
      if (selection.matchCount() > before) {
        spentNanos += selection.sortsByValue() ? ReadCost.nanosOfValue(meta.storedBytes()) : 0;
        if (skipped > KeysAtRevision.SKIPPED_MAX) {
          resumeKeys.add(key);
        }
        skipped = 0;
      }
    }
  }

  /// Returns the number of keys in the range. Valid once the search is complete.
  long count() {
    return count;
  }

  /// Returns the estimated time spent so far, as in [ReadCost#nanos()].
  long spentNanos() {
    return spentNanos;
  }

  /// Returns the keys at which to resume when [KeysAtRevision#nextBatch] stops in a long run of skipped keys.
  /// Valid once the search is complete.
  Queue<byte[]> resumeKeys() {
    return resumeKeys;
  }
}
