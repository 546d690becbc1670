package io.coxswain.server.statemachine.txn;

import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.ReadCost;
import io.coxswain.server.storage.mvcc.WriteTxn;
import org.jspecify.annotations.Nullable;

/// The memory and time budget for the data that one request reads while it is applied. Every member
/// applies the request, but only the member whose client waits builds the response, and only within
/// this budget. Skipping a read changes no state, so the members stay consistent.
public final class TxnResponseBudget {
  /// The budget of a request that no local client waits for. It permits no reads.
  public static final TxnResponseBudget NONE = new TxnResponseBudget(null);

  /// The remaining budget; null if no further read is included in the response.
  private @Nullable ReadCost remaining;

  private boolean exceeded;
  private long reservedBytes;

  private TxnResponseBudget(@Nullable ReadCost left) {
    this.remaining = left;
  }

  /// Creates a budget for response bytes and estimated read time. The time limit is twice the one
  /// that applied before the request was proposed, because its key ranges may have grown since.
  public static TxnResponseBudget of(long bytesMax) {
    return new TxnResponseBudget(new ReadCost(bytesMax, 2 * ReadCost.TXN_NANOS));
  }

  /// Deducts the cost of a query from the budget. Returns false if the read must be skipped.
  boolean tryReserve(WriteTxn txn, RangeQuery query) {
    ReadCost before = remaining;
    if (before == null) {
      return false;
    }
    try {
      ReadCost cost = txn.estimateCost(query, before);
      remaining = before.minus(cost);
      reservedBytes += cost.bytes();
      return true;
    } catch (KvReads.ReadCostExceeded _) {
      exceeded = true;
      remaining = null;
      return false;
    }
  }

  /// Returns the memory reserved for the response so far.
  public long reservedBytes() {
    return reservedBytes;
  }

  /// Whether a read exceeded the budget. The response is then incomplete and must be discarded.
  public boolean isExceeded() {
    return exceeded;
  }
}
