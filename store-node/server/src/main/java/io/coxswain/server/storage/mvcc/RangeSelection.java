package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.storage.mvcc.KeysAtRevision.Row;
import io.coxswain.server.storage.mvcc.KvReads.ReadCostExceeded;
import io.coxswain.server.storage.mvcc.RangeQuery.Filters;
import io.coxswain.server.storage.mvcc.RangeQuery.Order;
import io.coxswain.server.storage.mvcc.RangeQuery.Target;
import io.coxswain.server.storage.mvcc.index.KeyMeta;
import io.coxswain.server.storage.mvcc.index.Revision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies a query's filters, sort order and limit to the keys of a range, which it receives in key
/// order. It retains only the keys of the result.
///
/// As in etcd (server/etcdserver/txn/range.go), the limit is applied before sorting only for
/// ascending key order, or for the order `NONE` without filters. With `NONE` and a target other
/// than the key, the first limit + 1 keys are sorted ascending. Filters apply before the limit.
final class RangeSelection {
  /// The heap overhead of a selected row, excluding its key and value.
  private static final int ROW_BYTES = 100;

  private final RangeQuery query;
  private final long bytesMax;
  private final Function<Revision, KeyValue> values;
  private final boolean byValue;
  private final boolean limitBeforeSort;
  private final long limit;
  private final List<SelectedRow> inOrder = new ArrayList<>();

  /// The selected rows, with the one that sorts last at the head. Null for ascending key order.
  private final @Nullable PriorityQueue<SelectedRow> worstFirst;

  private final Comparator<SelectedRow> order;
  private long matching;
  private long bytes;
  private long peakBytes;

  /// Whether the values are read later, one at a time. If so, only the data needed for sorting is
  /// retained, and the serialized size of the result is computed.
  private final boolean streaming;

  private long messageBytes;

  /// @param value null unless the query sorts by value
  private record SelectedRow(long position, Row row, @Nullable KeyValue value) {}

  /// Creates a selection for a result that is built entirely in memory.
  ///
  /// @param bytesMax the memory limit for the result
  /// @param values reads the key and value that were written at a revision
  RangeSelection(RangeQuery query, long bytesMax, Function<Revision, KeyValue> values) {
    this(query, bytesMax, values, false);
  }

  private RangeSelection(
      RangeQuery query, long bytesMax, Function<Revision, KeyValue> values, boolean streaming) {
    this.streaming = streaming;
    this.query = query;
    this.bytesMax = bytesMax;
    this.values = values;
    this.limit = query.limit() > 0 ? query.limit() : Long.MAX_VALUE;
    this.byValue = query.target() == Target.VALUE;
    boolean keyOrder = query.target() == Target.KEY && query.order() != Order.DESCENDING;
    this.limitBeforeSort =
        keyOrder || (query.order() == Order.NONE && query.filters().equals(Filters.NONE));
    this.order = comparatorFor(query);
    this.worstFirst = keyOrder ? null : new PriorityQueue<>(order.reversed());
  }

  /// Creates a selection for a result that is streamed.
  ///
  /// @param bytesMax the memory limit for sorting
  static RangeSelection forStreaming(
      RangeQuery query, long bytesMax, Function<Revision, KeyValue> values) {
    return new RangeSelection(query, bytesMax, values, true);
  }

  /// Adds the next key of the range to the result, if the filters and the limit allow it.
  ///
  /// @return whether later keys can still affect the result
  /// @throws ReadCostExceeded if the selected rows exceed the memory limit
  boolean offer(Row row) {
    if (!matches(query.filters(), row.meta())) {
      return true;
    }
    long position = matching++;
    if (worstFirst == null) {
      SelectedRow next = new SelectedRow(position, row, null);
      if (position < limit && streaming) {
        messageBytes += serializedBytesOf(next);
      } else if (position < limit) {
        reserveMemory(next);
        inOrder.add(next);
      }
    } else {
      offerToHeap(
          new SelectedRow(position, row, byValue ? values.apply(row.meta().modRevision()) : null),
          worstFirst);
    }
    return !limitBeforeSort || matching <= limit;
  }

  private void offerToHeap(SelectedRow candidate, PriorityQueue<SelectedRow> chosen) {
    if (chosen.size() == limit) {
      if (order.compare(candidate, chosen.element()) >= 0) {
        return;
      }
      SelectedRow last = chosen.remove();
      bytes -= sizeOf(last.row);
      messageBytes -= streaming ? serializedBytesOf(last) : 0;
    }
    reserveMemory(candidate);
    messageBytes += streaming ? serializedBytesOf(candidate) : 0;
    chosen.add(candidate);
  }

  private void reserveMemory(SelectedRow next) {
    bytes += sizeOf(next.row);
    peakBytes = Math.max(peakBytes, bytes);
    if (bytes > bytesMax) {
      throw new ReadCostExceeded();
    }
  }

  /// Returns the heap size of a selected row. Its value counts only if it is needed for sorting or
  /// for a result that is built in memory.
  private long sizeOf(Row row) {
    boolean withValue = byValue || !(query.keysOnly() || streaming);
    return (long) ROW_BYTES + row.key().length + (withValue ? row.meta().storedBytes() : 0);
  }

  /// Returns the size of a row in the serialized response.
  private long serializedBytesOf(SelectedRow chosen) {
    int length =
        query.keysOnly() ? keyValue(chosen).getSerializedSize() : chosen.row.meta().storedBytes();
    return CodedOutputStream.computeTagSize(RangeResponse.KVS_FIELD_NUMBER)
        + CodedOutputStream.computeUInt32SizeNoTag(length)
        + (long) length;
  }

  /// Returns the serialized size of the response's `kvs` field. Valid only for a streamed result.
  long serializedKvsBytes() {
    return messageBytes;
  }

  /// How many keys have passed the filters.
  long matchCount() {
    return matching;
  }

  boolean sortsByValue() {
    return byValue;
  }

  /// Returns the peak memory of the selected rows.
  long peakBytes() {
    return peakBytes;
  }

  /// Whether the limit truncated the result.
  boolean hasMore() {
    return matching > limit;
  }

  /// Returns the selected key-values in the requested order.
  List<KeyValue> keyValues() {
    return selectedRows().map(this::keyValue).toList();
  }

  /// Like [#keyValues()], but loads each key-value on demand.
  ///
  /// @param keys the keys that were searched
  /// @param resumeKeys see [RangeSearch#resumeKeys()]
  Iterator<KeyValue> iterator(KeysAtRevision keys, Queue<byte[]> resumeKeys) {
    return worstFirst == null
        ? new KeyOrderIterator(query, keys, Math.min(matching, limit), resumeKeys, values)
        : selectedRows().map(this::keyValue).iterator();
  }

  private Stream<SelectedRow> selectedRows() {
    List<SelectedRow> chosen = inOrder;
    if (worstFirst != null) {
      chosen = new ArrayList<>(worstFirst);
      chosen.sort(order);
    }
    return chosen.stream();
  }

  private KeyValue keyValue(SelectedRow chosen) {
    if (chosen.value != null) {
      return query.keysOnly() ? chosen.value.toBuilder().clearValue().build() : chosen.value;
    }
    return read(chosen.row, query.keysOnly(), values);
  }

  static KeyValue read(Row row, boolean keyOnly, Function<Revision, KeyValue> values) {
    return keyOnly ? keyValueWithoutValue(row) : values.apply(row.meta().modRevision());
  }

  /// Builds a keys-only result without reading the store. The result includes the lease, as in etcd
  /// up to 3.6. etcd 3.7 omits it, which hangs Vitess, because Vitess identifies its locks by their
  /// lease.
  private static KeyValue keyValueWithoutValue(Row row) {
    return KeyValue.newBuilder()
        .setKey(UnsafeByteOperations.unsafeWrap(row.key()))
        .setCreateRevision(row.meta().createRevision())
        .setModRevision(row.meta().modRevision().main())
        .setVersion(row.meta().version())
        .setLease(row.meta().lease())
        .build();
  }

  static boolean matches(Filters filters, KeyMeta meta) {
    return filters.equals(Filters.NONE)
        || (isWithinBounds(meta.modRevision().main(), filters.minMod(), filters.maxMod())
            && isWithinBounds(meta.createRevision(), filters.minCreate(), filters.maxCreate()));
  }

  private static boolean isWithinBounds(long revision, long min, long max) {
    return (min == 0 || revision >= min) && (max == 0 || revision <= max);
  }

  /// Returns the query's sort order, with ties broken by key order.
  private static Comparator<SelectedRow> comparatorFor(RangeQuery query) {
    Comparator<SelectedRow> ascending =
        switch (query.target()) {
          case KEY -> Comparator.comparingLong(SelectedRow::position);
          case VERSION -> Comparator.comparingLong(each -> each.row.meta().version());
          case CREATE -> Comparator.comparingLong(each -> each.row.meta().createRevision());
          case MOD -> Comparator.comparingLong(each -> each.row.meta().modRevision().main());
          case VALUE ->
              Comparator.comparing(
                  each -> each.value == null ? ByteString.EMPTY : each.value.getValue(),
                  ByteString.unsignedLexicographicalComparator());
        };
    return (query.order() == Order.DESCENDING ? ascending.reversed() : ascending)
        .thenComparingLong(SelectedRow::position);
  }
}
