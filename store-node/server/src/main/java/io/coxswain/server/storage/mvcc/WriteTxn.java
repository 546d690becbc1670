package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The write transaction of one request. All its changes share one new revision, and its reads see
/// them. It is confined to the applier's thread, and at most one is open at a time.
///
/// There is no rollback, so the caller must validate the whole request before the first change,
/// including with [#checkReadable(long)]. etcd members have panicked on a range that failed in the
/// middle of a transaction (etcd #18667).
///
/// A transaction may delete a key that it has put, because etcd's overlap check misses a deletion
/// with an open-ended range. The put and the deletion are separate changes, and the previous value
/// of both is the one before the transaction.
public interface WriteTxn {

  /// Returns the revision for a response header: the starting revision, plus one after any change.
  long revision();

  /// Checks that a revision can be read. Call it before the first change.
  ///
  /// @param revision 0 for the current one. A negative revision does not mean the current one. That
  ///     matches etcd's transactions, which an import replays
  /// @throws KvReads.RevisionCompacted if it is below the compacted revision
  /// @throws KvReads.RevisionInFuture if it is above [#revision()]
  void checkReadable(long revision);

  /// Reads a key, including this transaction's changes.
  Optional<KeyValue> get(ByteString key);

  /// Reads a range, including this transaction's changes. The result's revision is [#revision()].
  KvRangeResult range(RangeQuery query);

  /// Computes the cost of a range read.
  ///
  /// @throws KvReads.ReadCostExceeded if the cost exceeds `max`
  ReadCost estimateCost(RangeQuery query, ReadCost max);

  /// Passes the key-values of a range to the visitor in key order, until it returns false. The
  /// query's limit, sort order and filters are ignored.
  ///
  /// @return false if the visitor stopped the scan
  boolean visit(RangeQuery query, Predicate<KeyValue> visitor);

  /// Sets a key. The caller must have checked that the lease exists.
  ///
  /// @param lease the lease ID, or 0 for none
  /// @param wantPrevious whether to read the previous key-value
  /// @return the previous key-value, if it was requested and the key existed
  Optional<KeyValue> put(ByteString key, ByteString value, long lease, boolean wantPrevious);

  /// Deletes all keys in a range. If there are none, the revision does not advance.
  ///
  /// @param rangeEnd as in [RangeQuery#rangeEnd()]
  /// @param wantPrevious whether to read the previous key-values
  Deleted deleteRange(ByteString key, ByteString rangeEnd, boolean wantPrevious);

  /// Ends the transaction.
  ///
  /// @return its changes in order, except those already passed to the [TxnChunkWriter]
  List<Change> end();

  /// The result of a deletion.
  ///
  /// @param count the number of deleted keys
  /// @param previous the deleted key-values in key order if they were requested, or else empty
  record Deleted(long count, List<KeyValue> previous) {
    public Deleted {
      previous = List.copyOf(previous);
    }
  }
}
