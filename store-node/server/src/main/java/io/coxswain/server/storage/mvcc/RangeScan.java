package io.coxswain.server.storage.mvcc;

import io.coxswain.api.mvcc.KeyValue;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads a range of any size at one revision, at the caller's pace. Call [#prepare()] until it
/// returns true, then read the key-values one at a time. The scan pins a view of the store, so it
/// must be closed. The store also closes it when a snapshot replaces the state. Thread-safe.
public final class RangeScan implements Scan {
  private final Supplier<@Nullable Found> search;
  private @Nullable Found found;
  private final Runnable release;
  private boolean closed;

  /// The parts of the response that are known before any value is read.
  ///
  /// @param revision the store's revision when the scan started, for the response header
  /// @param count the number of keys in the range, ignoring the limit and the filters
  /// @param more whether the limit truncates the result
  /// @param messageBytes the serialized size of the `kvs` field of the `RangeResponse`
  public record Summary(long revision, long count, boolean more, long messageBytes) {}

  /// The result of a completed search.
  ///
  /// @param keyValues loads each key-value on demand
  public record Found(Summary summary, Iterator<KeyValue> keyValues) {}

  /// @param search runs one step of the search, short enough for a shared thread; returns null
  ///     until the search is complete
  /// @param release called once, when the scan is closed
  public RangeScan(Supplier<@Nullable Found> search, Runnable release) {
    this.search = search;
    this.release = release;
  }

  /// Searches for the keys of the result, for at most a few milliseconds.
  ///
  /// @return whether the search is complete; if not, call this method again
  /// @throws KvReads.ReadCostExceeded if sorting exceeds its memory limit
  /// @throws StateReplaced if the scan is closed
  public synchronized boolean prepare() {
    if (closed) {
      throw new StateReplaced();
    }
    if (found == null) {
      found = search.get();
    }
    return found != null;
  }

  /// Returns the summary. Valid only after [#prepare()] has returned true.
  public synchronized Summary summary() {
    return requirePrepared().summary();
  }

  private Found requirePrepared() {
    Found known = found;
    if (known == null) {
      throw new IllegalStateException("the scan has not been prepared");
    }
    return known;
  }

  /// Reads the next key and value; null after the last one.
  ///
  /// @throws StateReplaced if it has been closed
  public synchronized @Nullable KeyValue next() {
    if (closed) {
      throw new StateReplaced();
    }
    Iterator<KeyValue> keyValues = requirePrepared().keyValues();
    return keyValues.hasNext() ? keyValues.next() : null;
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      found = found == null ? null : new Found(found.summary(), Collections.emptyIterator());
      release.run();
    }
  }

  @Override
  public synchronized boolean isClosed() {
    return closed;
  }

  /// Thrown if the store closed the scan, because the member installed a snapshot or is shutting
  /// down. The read can be retried.
  public static final class StateReplaced extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public StateReplaced() {
      super("a snapshot replaced the state during the read");
    }
  }
}
