package io.coxswain.server.mvcc;

import io.coxswain.server.keys.KeyRange;
import io.coxswain.server.mvcc.KeysAt.Row;
import io.coxswain.server.mvcc.index.KeyMeta;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Looks through the keys of a range for those that belong to the answer, as many at a time as its caller has time for.
final class Search {
  private final RangeQuery query;
  private final KeysAt keys;

  /// Null: they are only counted.
  private final @Nullable Selection selection;

  /// Chosen keys that lie far behind the chosen one before them.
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

  /// Goes on for a while.
  ///
  /// @param nanosMax as in [ReadCost#nanos()]
  /// @return whether it is over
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

  /// How many keys the range has; once it is over.
  long count() {
    return count;
  }

  /// What it has taken so far, as in [ReadCost#nanos()].
  long spent() {
    return spent;
  }

  /// Where [KeysAt#next] has to go on when it finds nothing near; once it is over.
  Queue<byte[]> distant() {
    return distant;
  }
}
