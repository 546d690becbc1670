package io.coxswain.server.limits.fairness;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;

/// Estimates the work of a write from the request alone. The unit is one written byte.
public final class WriteCost {
  /// The fixed cost of a log entry.
  static final long REQUEST = 4 << 10;

  private static final long KEY_OPERATION = REQUEST / 4;

  /// The cost of an operation on a key range, which can hold any number of keys. It equals the
  /// smallest proposal window, so range operations run one at a time when the window is that small.
  private static final long RANGE_OPERATION = ProposalWindow.MIN;

  private static final long REQUEST_NANOS = 200_000;
  private static final long NANOS_PER_BYTE = 20;

  private WriteCost() {}

  /// Estimates the CPU time of a write of this cost. The real time cannot be measured, because it
  /// is spread over threads and members.
  static long estimateCpuNanos(long cost) {
    return REQUEST_NANOS + (cost - REQUEST) * NANOS_PER_BYTE;
  }

  public static long of(MessageLite request) {
    long operations =
        switch (request) {
          case TxnRequest txn -> txnOperationsCost(txn);
          case DeleteRangeRequest delete -> operationCost(delete.getRangeEnd());
          default -> 0;
        };
    return REQUEST + request.getSerializedSize() + operations;
  }

  private static long txnOperationsCost(TxnRequest txn) {
    long cost = Math.max(branchCost(txn.getSuccessList()), branchCost(txn.getFailureList()));
    for (Compare compare : txn.getCompareList()) {
      cost += operationCost(compare.getRangeEnd());
    }
    return cost;
  }

  private static long branchCost(Iterable<RequestOp> operations) {
    long cost = 0;
    for (RequestOp each : operations) {
      cost +=
          switch (each.getRequestCase()) {
            case REQUEST_RANGE -> operationCost(each.getRequestRange().getRangeEnd());
            case REQUEST_DELETE_RANGE -> operationCost(each.getRequestDeleteRange().getRangeEnd());
            case REQUEST_TXN -> txnOperationsCost(each.getRequestTxn());
            case REQUEST_PUT, REQUEST_NOT_SET -> KEY_OPERATION;
          };
    }
    return cost;
  }

  private static long operationCost(ByteString rangeEnd) {
    return rangeEnd.isEmpty() ? KEY_OPERATION : RANGE_OPERATION;
  }
}
