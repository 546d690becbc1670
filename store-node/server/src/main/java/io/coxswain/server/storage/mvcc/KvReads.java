package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The read interface of the MVCC store. Reads are thread-safe and consistent, and never wait for
/// writes.
public interface KvReads {

  /// Reads a range at one revision.
  ///
  /// @throws RevisionCompacted if the revision was compacted
  /// @throws RevisionInFuture if the revision is above the current one
  /// @throws ReadCostExceeded if the read would cost more than `max`
  KvRangeResult range(RangeQuery query, ReadCost max);

  /// Starts a range read whose result, of any size, is returned incrementally.
  ///
  /// @param heldBytesMax the memory limit for sorting the result
  RangeScan scan(RangeQuery query, long heldBytesMax);

  /// Computes the cost of a range read. It reads values only if the query sorts by value.
  ///
  /// @throws ReadCostExceeded if the cost exceeds `max`
  ReadCost estimateCost(RangeQuery query, ReadCost max);

  /// Passes the key-values of a range to the visitor in key order, until it returns false. The
  /// query's limit, sort order and filters are ignored.
  ///
  /// @return false if the visitor stopped the scan
  boolean visit(RangeQuery query, Predicate<KeyValue> visitor);

  /// Estimates the time of a complete [#visit], as in [ReadCost#nanos()], without reading values.
  ///
  /// @return the estimate, or any number above `nanosMax` if the estimate exceeds it
  long estimateVisitNanos(RangeQuery query, long nanosMax);

  /// Passes the live keys and their sizes to the visitor in key order, until it returns false. It
  /// reads no values.
  ///
  /// @param afterKey the key to start after; null to start at the first key
  /// @return false if the visitor stopped the scan
  boolean visitSizes(@Nullable ByteString afterKey, SizeVisitor visitor);

  /// Receives keys and their sizes.
  interface SizeVisitor {
    /// @param bytes the total size of key, value and metadata
    /// @return whether to continue the scan
    boolean visit(ByteString key, int bytes);
  }

  /// Reads a range without a cost limit.
  default KvRangeResult range(RangeQuery query) {
    return range(query, ReadCost.UNLIMITED);
  }

  /// Latest applied revision (1 for an empty store, as in etcd).
  long currentRevision();

  /// Returns the compacted revision, which is the oldest readable one; 0 if never compacted.
  long compactedRevision();

  /// Whether the store was ever compacted. A compaction at revision 0 counts, although it removes
  /// nothing.
  default boolean wasCompacted() {
    return compactedRevision() > 0;
  }

  /// Thrown if a read would exceed its cost limit.
  final class ReadCostExceeded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ReadCostExceeded() {
      super("the response would be too large", null, false, false);
    }
  }

  /// Thrown if the requested revision has been compacted.
  final class RevisionCompacted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RevisionCompacted(long requested, long compacted) {
      super(
          "revision %d was compacted (up to %d)".formatted(requested, compacted),
          null,
          false,
          false);
    }
  }

  /// Thrown if the requested revision is above the current one.
  final class RevisionInFuture extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RevisionInFuture(long requested, long current) {
      super(
          "revision %d is greater than the current revision %d".formatted(requested, current),
          null,
          false,
          false);
    }
  }
}
