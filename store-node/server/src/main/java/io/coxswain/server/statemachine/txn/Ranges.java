package io.coxswain.server.statemachine.txn;

import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.storage.mvcc.RangeQuery;
import java.util.function.Predicate;

/// A readable view of the keys, backed by the store or by an open transaction.
@FunctionalInterface
public interface Ranges {
  /// Passes the key-values of a range to the visitor, until it returns false.
  ///
  /// @return false if the visitor stopped the scan
  boolean visit(RangeQuery query, Predicate<KeyValue> visitor);
}
