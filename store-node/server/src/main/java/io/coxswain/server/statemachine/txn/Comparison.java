package io.coxswain.server.statemachine.txn;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.RangeQuery.Filters;
import io.coxswain.server.storage.mvcc.RangeQuery.Order;
import io.coxswain.server.storage.mvcc.RangeQuery.Target;

/// Evaluates a `Compare` of a transaction, which must hold for every key in its range. If the range
/// has no keys, numeric fields compare as 0, and a value comparison is false because the protocol
/// cannot express a missing value.
///
/// Source: etcd `server/etcdserver/txn/txn.go`.
public final class Comparison {
  private Comparison() {}

  /// Whether the comparison is true at a revision.
  ///
  /// @param revision 0 for the current revision
  public static boolean evaluate(Ranges keys, long revision, Compare compare) {
    boolean[] any = {false};
    boolean all =
        keys.visit(
            toRangeQuery(compare, revision),
            keyValue -> {
              any[0] = true;
              return evaluate(compare, keyValue);
            });
    return any[0]
        ? all
        : compare.getTarget() != Compare.CompareTarget.VALUE
            && evaluate(compare, KeyValue.getDefaultInstance());
  }

  /// Estimates the worst-case time of [#evaluate], as in [KvReads#estimateVisitNanos].
  ///
  /// @return the estimate, or any number above `nanosMax` if the estimate exceeds it
  public static long estimateNanos(KvReads keys, Compare compare, long nanosMax) {
    return keys.estimateVisitNanos(toRangeQuery(compare, 0), nanosMax);
  }

  private static boolean evaluate(Compare compare, KeyValue keyValue) {
    int order =
        switch (compare.getTarget()) {
          case VERSION -> Long.compare(keyValue.getVersion(), compare.getVersion());
          case CREATE -> Long.compare(keyValue.getCreateRevision(), compare.getCreateRevision());
          case MOD -> Long.compare(keyValue.getModRevision(), compare.getModRevision());
          case LEASE -> Long.compare(keyValue.getLease(), compare.getLease());
          case VALUE ->
              ByteString.unsignedLexicographicalComparator()
                  .compare(keyValue.getValue(), compare.getValue());
          case UNRECOGNIZED -> 0;
        };
    return switch (compare.getResult()) {
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case UNRECOGNIZED -> true;
    };
  }

  private static RangeQuery toRangeQuery(Compare compare, long revision) {
    // The key index has the revisions and the version, so comparing them needs no values.
    boolean keysOnly =
        switch (compare.getTarget()) {
          case VERSION, CREATE, MOD -> true;
          case LEASE, VALUE, UNRECOGNIZED -> false;
        };
    return new RangeQuery(
        compare.getKey(),
        compare.getRangeEnd(),
        revision,
        0,
        Order.NONE,
        Target.KEY,
        keysOnly,
        false,
        Filters.NONE);
  }
}
