package io.coxswain.server.statemachine.validation;

import static io.coxswain.server.base.fault.RequestFailed.rejectIf;

import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeRequest.SortOrder;
import io.coxswain.api.etcd.RangeRequest.SortTarget;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.grpc.Status;
import java.util.List;

/// Validates requests without reading the store. The checks and their order match etcd's
/// (`v3rpc/key.go`).
public final class RequestChecks {
  /// The total number of operations and comparisons in a transaction, including nested ones, is
  /// limited to this multiple of `--max-txn-ops`.
  static final int BRANCHES_MAX = 64;

  /// The deepest nesting that etcd accepts by default. Transactions are applied recursively, so the depth needs a bound.
  private static final int IMPORTED_DEPTH_MAX = 129;

  private RequestChecks() {}

  public static void checkRange(RangeRequest request) {
    rejectIf(request.getKey().isEmpty(), WireError.EMPTY_KEY);
    rejectIf(
        request.getSortOrder() == SortOrder.UNRECOGNIZED
            || request.getSortTarget() == SortTarget.UNRECOGNIZED,
        WireError.INVALID_SORT_OPTION);
  }

  /// Validates a `RangeStream` request, which supports neither sorting nor revision filters.
  public static void checkRangeStream(RangeRequest request) {
    checkRange(request);
    boolean naturalOrder =
        request.getSortOrder() == SortOrder.NONE
            || (request.getSortOrder() == SortOrder.ASCEND
                && request.getSortTarget() == SortTarget.KEY);
    if (!naturalOrder) {
      throw unimplementedError("RangeStream does not support custom sort orders");
    }
    boolean filtered =
        request.getMinModRevision() != 0
            || request.getMaxModRevision() != 0
            || request.getMinCreateRevision() != 0
            || request.getMaxCreateRevision() != 0;
    if (filtered) {
      throw unimplementedError("RangeStream does not support revision filters");
    }
  }

  public static void checkPut(PutRequest request) {
    rejectIf(request.getKey().isEmpty(), WireError.EMPTY_KEY);
    rejectIf(request.getIgnoreValue() && !request.getValue().isEmpty(), WireError.VALUE_PROVIDED);
    rejectIf(request.getIgnoreLease() && request.getLease() != 0, WireError.LEASE_PROVIDED);
  }

  public static void checkDeleteRange(DeleteRangeRequest request) {
    rejectIf(request.getKey().isEmpty(), WireError.EMPTY_KEY);
  }

  /// @param maxOps the limit on the length of each of the compare, success and failure lists. For a
  ///     nested transaction, the limit is reduced by the length of its parent's longest list.
  public static void checkTxn(TxnRequest request, int maxOps) {
    long all = checkOperations(request, maxOps);
    rejectIf(all > (long) BRANCHES_MAX * maxOps, WireError.TOO_MANY_OPS);
    // Check overlaps last, so that the limits above bound the cost.
    TxnOverlaps.check(request.getSuccessList());
    TxnOverlaps.check(request.getFailureList());
  }

  /// Like [#checkTxn], for a transaction that another cluster has applied. It skips the operation
  /// limit, because that cluster had its own. It skips the overlap check, because a transaction
  /// that was built from the watch events of one revision can put a key and then delete it.
  public static void checkImportedTxn(TxnRequest request) {
    rejectIf(nestingDepth(request) > IMPORTED_DEPTH_MAX, WireError.TOO_MANY_OPS);
    var _ = checkOperations(request, Integer.MAX_VALUE);
  }

  private static int nestingDepth(TxnRequest request) {
    int below = 0;
    for (List<RequestOp> branch : List.of(request.getSuccessList(), request.getFailureList())) {
      for (RequestOp operation : branch) {
        if (operation.hasRequestTxn()) {
          below = Math.max(below, nestingDepth(operation.getRequestTxn()));
        }
      }
    }
    return below + 1;
  }

  /// Rejects a request that is larger than `maxRequestBytes`.
  public static void checkSize(MessageLite request, int maxRequestBytes) {
    rejectIf(request.getSerializedSize() > maxRequestBytes, WireError.REQUEST_TOO_LARGE);
  }

  /// @return the total number of operations and comparisons, including nested ones
  private static long checkOperations(TxnRequest request, int maxOps) {
    int longest =
        Math.max(
            request.getCompareCount(),
            Math.max(request.getSuccessCount(), request.getFailureCount()));
    rejectIf(longest > maxOps, WireError.TOO_MANY_OPS);
    for (Compare compare : request.getCompareList()) {
      rejectIf(compare.getKey().isEmpty(), WireError.EMPTY_KEY);
    }
    return request.getCompareCount()
        + checkBranch(request.getSuccessList(), maxOps - longest)
        + checkBranch(request.getFailureList(), maxOps - longest);
  }

  private static long checkBranch(List<RequestOp> operations, int maxOpsBelow) {
    long all = operations.size();
    for (RequestOp operation : operations) {
      switch (operation.getRequestCase()) {
        case REQUEST_RANGE -> checkRange(operation.getRequestRange());
        case REQUEST_PUT -> checkPut(operation.getRequestPut());
        case REQUEST_DELETE_RANGE -> checkDeleteRange(operation.getRequestDeleteRange());
        case REQUEST_TXN -> all += checkOperations(operation.getRequestTxn(), maxOpsBelow);
        case REQUEST_NOT_SET -> throw new RequestFailed(WireError.KEY_NOT_FOUND);
      }
    }
    return all;
  }

  private static RuntimeException unimplementedError(String text) {
    return Status.UNIMPLEMENTED.withDescription(text).asRuntimeException();
  }
}
