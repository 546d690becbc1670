package io.coxswain.server.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.keys.KeyRange;
import io.coxswain.server.mvcc.KeysAt.Row;
import io.coxswain.server.mvcc.index.Revision;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.function.Function;

/// Iterates over the key-values of a range in key order. It fetches keys in small batches, and
/// keeps no cursor open between batches.
final class InKeyOrder implements Iterator<KeyValue> {
  private final RangeQuery query;
  private final KeysAt keys;
  private final Function<Revision, KeyValue> values;
  private final Queue<byte[]> distant;
  private final ArrayDeque<Row> ahead = new ArrayDeque<>();
  private KeyRange rest;
  private long left;

  /// @param count the number of keys to return, after the query's filters and limit
  /// @param distant see [Search#distant()]
  InKeyOrder(
      RangeQuery query,
      KeysAt keys,
      long count,
      Queue<byte[]> distant,
      Function<Revision, KeyValue> values) {
    this.distant = distant;
    this.query = query;
    this.keys = keys;
    this.values = values;
    this.left = count;
    this.rest = KeyRange.of(query.key(), query.rangeEnd());
  }

  @Override
  public boolean hasNext() {
    return left > 0;
  }

  @Override
  public KeyValue next() {
    if (left == 0) {
      throw new NoSuchElementException();
    }
    if (ahead.isEmpty()) {
      lookAhead();
    }
    left--;
    return Selection.read(ahead.remove(), query.keysOnly(), values);
  }

  private void lookAhead() {
    ahead.addAll(nextFrom(rest));
    if (ahead.isEmpty()) {
      ahead.addAll(nextFrom(rest.startingAt(distant.remove())));
    }
    rest = rest.after(ahead.getLast().key());
  }

  private List<Row> nextFrom(KeyRange span) {
    return keys.next(span, row -> Selection.passes(query.filters(), row.meta()));
  }
}
