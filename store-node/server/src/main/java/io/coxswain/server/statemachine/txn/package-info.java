/// **Key-value operations and transactions.**
///
/// Evaluates comparisons, plans a transaction and executes it on an `mvcc` write, and serves read-only transactions. The package does not use lease
/// timers or the WAL.
///
/// A transaction is validated as a whole before any part of it runs. A read-only transaction sees one revision, regardless of concurrent writes.
///
/// Start reading at `TxnPlan`, then `Comparison`.
@NullMarked
package io.coxswain.server.statemachine.txn;

import org.jspecify.annotations.NullMarked;
