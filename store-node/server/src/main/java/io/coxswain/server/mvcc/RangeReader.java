package io.coxswain.server.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.keys.KeyRange;
import io.coxswain.server.mvcc.index.Revision;
import io.coxswain.server.world.StateStore;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Answers one query, touching as few values as it can.
final class RangeReader {
  private final Function<Revision, KeyValue> values;
  private final @Nullable PageCounts pages;

  /// @param values reads the key and value that were written at a revision
  RangeReader(Function<Revision, KeyValue> values) {
    this(values, null);
  }

  /// @param pages only for reads of published revisions outside of the applier, where members may differ in their costs
  RangeReader(Function<Revision, KeyValue> values, @Nullable PageCounts pages) {
    this.pages = pages;
    this.values = values;
  }

  /// @param revision the store's current revision, for the header
  /// @param max most that it may take
  /// @throws KvReads.AnswerTooLarge if it would take more; told before values are read, unless they are sorted by
  RangeAnswer read(RangeQuery query, KeysAt keys, long revision, ReadCost max) {
    Selection selection = new Selection(query, max.bytes(), values);
    Search search = search(query, keys, selection, counts(query, revision));
    if (!search.step(max.nanos())) {
      throw new KvReads.AnswerTooLarge();
    }
    return new RangeAnswer(revision, selection.answer(), selection.more(), search.count());
  }

  /// Begins to read an answer of any size.
  ///
  /// @param heldBytesMax most that sorting may take
  /// @param view closed with the scan; the values are read from it
  RangeScan scan(
      RangeQuery query, KeysAt keys, long revision, long heldBytesMax, StateStore.View view) {
    Selection selection = Selection.inPieces(query, heldBytesMax, values);
    Search search = search(query, keys, selection, counts(query, revision));
    return new RangeScan(
        () ->
            search.step(ReadCost.STEP_NANOS)
                ? new RangeScan.Found(
                    new RangeScan.Summary(
                        revision, search.count(), selection.more(), selection.messageBytes()),
                    selection.pieces(keys, search.distant()))
                : null,
        view::close);
  }

  /// What that answer would take.
  ReadCost cost(RangeQuery query, KeysAt keys, ReadCost max) {
    Selection selection = new Selection(query, max.bytes(), values);
    Search search = search(query, keys, selection, KnownCounts.NONE);
    if (!search.step(max.nanos())) {
      throw new KvReads.AnswerTooLarge();
    }
    return new ReadCost(selection.peakBytes(), search.spent());
  }

  private KnownCounts counts(RangeQuery query, long revision) {
    return pages == null ? KnownCounts.NONE : pages.of(query, revision);
  }

  private static Search search(
      RangeQuery query, KeysAt keys, Selection selection, KnownCounts counts) {
    return new Search(query, keys, query.countOnly() ? null : selection, counts);
  }

  /// Shows every key of the range, with its value unless only keys were asked for.
  ///
  /// @return whether the visitor has seen all of them
  boolean visit(RangeQuery query, KeysAt keys, Predicate<KeyValue> visitor) {
    return keys.visit(
        KeyRange.of(query.key(), query.rangeEnd()),
        row -> visitor.test(Selection.read(row, query.keysOnly(), values)));
  }

  /// What it takes to show them all.
  ///
  /// @return some number beyond `nanosMax` if it is more than that
  long visitNanos(RangeQuery query, KeysAt keys, long nanosMax) {
    KeyRange span = KeyRange.of(query.key(), query.rangeEnd());
    if (query.keysOnly() && keys.countsAtOnce()) {
      return keys.count(span) * keys.nanosPerKey();
    }
    long[] nanos = {0};
    keys.look(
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
