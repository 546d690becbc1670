package io.coxswain.server.storage.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.storage.mvcc.KeysAtRevision.Row;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.function.Function;

/// Iterates over the key-values of a range in key order. It fetches keys in small batches, and
/// keeps no cursor open between batches.
final class KeyOrderIterator implements Iterator<KeyValue> {
  private final RangeQuery query;
  private final KeysAtRevision keys;
  private final Function<Revision, KeyValue> values;
  private final Queue<byte[]> resumeKeys;
  private final ArrayDeque<Row> prefetched = new ArrayDeque<>();
  private KeyRange remainingRange;
  private long remaining;

  /// @param count the number of keys to return, after the query's filters and limit
  /// @param resumeKeys see [RangeSearch#resumeKeys()]
  KeyOrderIterator(
      RangeQuery query,
      KeysAtRevision keys,
      long count,
      Queue<byte[]> resumeKeys,
      Function<Revision, KeyValue> values) {
    this.resumeKeys = resumeKeys;
    this.query = query;
    this.keys = keys;
    this.values = values;
    this.remaining = count;
    this.remainingRange = KeyRange.of(query.key(), query.rangeEnd());
  }

  @Override
  public boolean hasNext() {
    return remaining > 0;
  }

  @Override
  public KeyValue next() {
    if (remaining == 0) {
      throw new NoSuchElementException();
    }
    if (prefetched.isEmpty()) {
      prefetch();
    }
    remaining--;
    return RangeSelection.read(prefetched.remove(), query.keysOnly(), values);
  }

  private void prefetch() {
    prefetched.addAll(nextBatch(remainingRange));
    if (prefetched.isEmpty()) {
      prefetched.addAll(nextBatch(remainingRange.startingAt(resumeKeys.remove())));
    }
    remainingRange = remainingRange.startingAfter(prefetched.getLast().key());
  }

  private List<Row> nextBatch(KeyRange span) {
    return keys.nextBatch(span, row -> RangeSelection.matches(query.filters(), row.meta()));
  }
}
