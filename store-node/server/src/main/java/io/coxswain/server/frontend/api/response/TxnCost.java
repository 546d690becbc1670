package io.coxswain.server.frontend.api.response;

import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.statemachine.txn.Comparison;
import io.coxswain.server.statemachine.txn.RangeTranslation;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.ReadCost;
import java.util.List;
import java.util.function.Consumer;

/// Estimates the cost of the reads in a write or transaction before it is proposed. Once an entry
/// is committed, every member must apply it and can apply nothing else meanwhile, so a request that
/// would take too long is never proposed.
final class TxnCost {
  private final KvReads kv;

  /// The memory and time that the reads of one request may use.
  private final ReadCost max;

  /// @param bytesMax the maximum size of one response
  TxnCost(KvReads kv, long bytesMax) {
    this.kv = kv;
    this.max = new ReadCost(bytesMax, ReadCost.TXN_NANOS);
  }

  /// Estimates the response size. If the sum over all branches is small, it is the estimate.
  /// Otherwise only the branches that would run on the current state are counted.
  ///
  /// @param spentNanos the part of the time limit that authorization takes
  /// @throws KvReads.ReadCostExceeded if the transaction exceeds the memory or time limit
  long estimateResponseBytes(TxnRequest txn, long spentNanos) {
    ReadCost left = max.minus(new ReadCost(0, spentNanos));
    new CompareCostEstimator(left.nanos()).chargeComparisons(txn);
    try {
      ReadCost small =
          new ReadCost(Math.min(max.bytes(), ResponseBudget.SMALL_BYTES_MAX), ReadCost.STEP_NANOS);
      return new ReadCostEstimator(true, small).estimateReadBytes(reading -> reading.add(txn));
    } catch (KvReads.ReadCostExceeded _) {
      return new ReadCostEstimator(false, left).estimateReadBytes(reading -> reading.add(txn));
    }
  }

  /// Estimates the size of the previous value that a put returns.
  long estimateResponseBytes(PutRequest put) {
    return new ReadCostEstimator(true, max).estimateReadBytes(reading -> reading.add(put));
  }

  /// Estimates the size of the previous values that a delete returns.
  long estimateResponseBytes(DeleteRangeRequest delete) {
    return new ReadCostEstimator(true, max).estimateReadBytes(reading -> reading.add(delete));
  }

  /// Charges every comparison against the time limit, because it is unknown until apply time which
  /// nested ones run.
  private final class CompareCostEstimator {
    private long nanosLeft;

    CompareCostEstimator(long nanosMax) {
      nanosLeft = nanosMax;
    }

    void chargeComparisons(TxnRequest txn) {
      for (Compare compare : txn.getCompareList()) {
        nanosLeft -= Comparison.estimateNanos(kv, compare, nanosLeft);
        if (nanosLeft < 0) {
          throw new KvReads.ReadCostExceeded();
        }
      }
      chargeNested(txn.getSuccessList());
      chargeNested(txn.getFailureList());
    }

    private void chargeNested(List<RequestOp> branch) {
      for (RequestOp operation : branch) {
        if (operation.hasRequestTxn()) {
          chargeComparisons(operation.getRequestTxn());
        }
      }
    }
  }

  /// Subtracts the read cost of each operation from the remaining limit.
  private final class ReadCostEstimator {
    private final boolean allBranches;
    private ReadCost left;

    ReadCostEstimator(boolean allBranches, ReadCost max) {
      this.allBranches = allBranches;
      this.left = max;
    }

    long estimateReadBytes(Consumer<ReadCostEstimator> operations) {
      long before = left.bytes();
      operations.accept(this);
      return before - left.bytes();
    }

    void add(TxnRequest txn) {
      boolean succeeds =
          !allBranches
              && txn.getCompareList().stream()
                  .allMatch(compare -> Comparison.evaluate(kv::visit, 0, compare));
      if (allBranches || succeeds) {
        txn.getSuccessList().forEach(this::add);
      }
      if (allBranches || !succeeds) {
        txn.getFailureList().forEach(this::add);
      }
    }

    private void add(RequestOp operation) {
      switch (operation.getRequestCase()) {
        case REQUEST_RANGE -> add(RangeTranslation.toQuery(operation.getRequestRange()));
        case REQUEST_PUT -> add(operation.getRequestPut());
        case REQUEST_DELETE_RANGE -> add(operation.getRequestDeleteRange());
        case REQUEST_TXN -> add(operation.getRequestTxn());
        case REQUEST_NOT_SET -> {}
      }
    }

    void add(PutRequest put) {
      if (put.getPrevKv()) {
        add(RangeQuery.ofKey(put.getKey()));
      }
    }

    void add(DeleteRangeRequest delete) {
      if (delete.getPrevKv()) {
        add(RangeQuery.ofRange(delete.getKey(), delete.getRangeEnd()));
      }
    }

    private void add(RangeQuery query) {
      try {
        left = left.minus(kv.estimateCost(query, left));
      } catch (KvReads.RevisionCompacted | KvReads.RevisionInFuture _) {
        // The revision is compacted or in the future, so the cost of the range is unknown and
        // counts as zero. When the entry is applied, the range is rejected unless the revision
        // exists by then.
      }
    }
  }
}
