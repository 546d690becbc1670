package io.coxswain.server.storage.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Executes range queries, reading as few values as possible.
final class RangeReader {
  private final Function<Revision, KeyValue> values;
  private final @Nullable PageCounts pages;

  /// @param values reads the key and value that were written at a revision
  RangeReader(Function<Revision, KeyValue> values) {
    this(values, null);
  }

  /// @param pages the cache of page counts. It must be null in the applier and for unpublished
  ///     revisions, because a cache makes the cost of a read differ between members
  RangeReader(Function<Revision, KeyValue> values, @Nullable PageCounts pages) {
    this.pages = pages;
    this.values = values;
  }

  /// @param revision the store's current revision, for the header
  /// @throws KvReads.ReadCostExceeded if the cost exceeds `max`. This is detected before any value is
  ///     read, unless the query sorts by value
  KvRangeResult read(RangeQuery query, KeysAtRevision keys, long revision, ReadCost max) {
    RangeSelection selection = new RangeSelection(query, max.bytes(), values);
    RangeSearch search = newSearch(query, keys, selection, cachedCountsFor(query, revision));
    if (!search.step(max.nanos())) {
      throw new KvReads.ReadCostExceeded();
    }
    return new KvRangeResult(revision, selection.keyValues(), selection.hasMore(), search.count());
  }

  /// Starts an incremental read of a result of any size.
  ///
  /// @param heldBytesMax the memory limit for sorting
  /// @param view the source of the values; closed together with the scan
  RangeScan scan(
      RangeQuery query,
      KeysAtRevision keys,
      long revision,
      long heldBytesMax,
      StateStore.View view) {
    RangeSelection selection = RangeSelection.forStreaming(query, heldBytesMax, values);
    RangeSearch search = newSearch(query, keys, selection, cachedCountsFor(query, revision));
    return new RangeScan(
        () ->
            search.step(ReadCost.STEP_NANOS)
                ? new RangeScan.Found(
                    new RangeScan.Summary(
                        revision,
                        search.count(),
                        selection.hasMore(),
                        selection.serializedKvsBytes()),
                    selection.iterator(keys, search.resumeKeys()))
                : null,
        view::close);
  }

  /// Computes the cost of a query without building its result.
  ReadCost estimateCost(RangeQuery query, KeysAtRevision keys, ReadCost max) {
    RangeSelection selection = new RangeSelection(query, max.bytes(), values);
    RangeSearch search = newSearch(query, keys, selection, KnownCounts.NONE);
    if (!search.step(max.nanos())) {
      throw new KvReads.ReadCostExceeded();
    }
    return new ReadCost(selection.peakBytes(), search.spentNanos());
  }

  private KnownCounts cachedCountsFor(RangeQuery query, long revision) {
    return pages == null ? KnownCounts.NONE : pages.forQuery(query, revision);
  }

  private static RangeSearch newSearch(
      RangeQuery query, KeysAtRevision keys, RangeSelection selection, KnownCounts counts) {
    return new RangeSearch(query, keys, query.countOnly() ? null : selection, counts);
  }

  /// Passes every key of the range to the visitor, with its value unless the query is keys-only.
  ///
  /// @return false if the visitor stopped the scan
  boolean visit(RangeQuery query, KeysAtRevision keys, Predicate<KeyValue> visitor) {
    return keys.visit(
        KeyRange.of(query.key(), query.rangeEnd()),
        row -> visitor.test(RangeSelection.read(row, query.keysOnly(), values)));
  }

  /// Estimates the time of a complete [#visit].
  ///
  /// @return the estimate, or any number above `nanosMax` if the estimate exceeds it
  long estimateVisitNanos(RangeQuery query, KeysAtRevision keys, long nanosMax) {
    KeyRange span = KeyRange.of(query.key(), query.rangeEnd());
    if (query.keysOnly() && keys.hasFastCount()) {
      return keys.count(span) * keys.nanosPerKey();
    }
    long[] nanos = {0};
    keys.scan(
        span,
        (_, meta) -> {
          nanos[0] += keys.nanosPerKey();
          nanos[0] +=
              meta == null || query.keysOnly() ? 0 : ReadCost.nanosOfValue(meta.storedBytes());
          return nanos[0] <= nanosMax;
        });
    return nanos[0];
  }
}
