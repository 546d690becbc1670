package io.coxswain.server.statemachine.txn;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.etcd.ResponseOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.KvReads;
import java.util.List;

/// Executes a transaction that contains only ranges. It bypasses the Raft log and needs only a
/// sufficiently recent state. The whole transaction reads from one revision.
///
/// Source: etcd `server/etcdserver/txn/{txn,range}.go`, `IsTxnReadonly` and `IsTxnSerializable`.
public final class ReadOnlyTxn {
  private ReadOnlyTxn() {}

  /// Whether both branches contain only ranges. As in etcd, a transaction with a nested transaction
  /// counts as a write.
  public static boolean isReadOnly(TxnRequest request) {
    return request.getSuccessList().stream().allMatch(RequestOp::hasRequestRange)
        && request.getFailureList().stream().allMatch(RequestOp::hasRequestRange);
  }

  /// Whether the transaction has at least one range and all its ranges are serializable. Unlike in
  /// etcd, a transaction with only comparisons is linearizable, because the client did not opt in
  /// to stale reads.
  public static boolean isSerializable(TxnRequest request) {
    return request.getSuccessCount() + request.getFailureCount() > 0
        && allSerializable(request.getSuccessList())
        && allSerializable(request.getFailureList());
  }

  /// Executes the transaction. The response header has only the revision.
  ///
  /// @throws RequestFailed if a range requests a compacted or future revision
  public static TxnResponse execute(KvReads kv, TxnRequest request) {
    while (true) {
      long revision = kv.currentRevision();
      try {
        return executeAt(revision, kv, request);
      } catch (KvReads.RevisionCompacted compacted) {
        if (kv.compactedRevision() <= revision) {
          throw compacted;
        }
        // The revision was compacted during the read, so retry at the current one.
      }
    }
  }

  private static TxnResponse executeAt(long revision, KvReads kv, TxnRequest request) {
    boolean succeeded =
        request.getCompareList().stream()
            .allMatch(compare -> Comparison.evaluate(kv::visit, revision, compare));
    List<RequestOp> branch = succeeded ? request.getSuccessList() : request.getFailureList();
    branch.forEach(operation -> requireReadable(kv, revision, operation.getRequestRange()));
    TxnResponse.Builder response =
        TxnResponse.newBuilder().setHeader(headerAt(revision)).setSucceeded(succeeded);
    for (RequestOp operation : branch) {
      RangeRequest range = operation.getRequestRange();
      RangeRequest pinned =
          range.getRevision() <= 0 ? range.toBuilder().setRevision(revision).build() : range;
      KvRangeResult result = kv.range(RangeTranslation.toQuery(pinned));
      response.addResponses(
          ResponseOp.newBuilder()
              .setResponseRange(RangeTranslation.toResponse(result, headerAt(revision))));
    }
    return response.build();
  }

  private static void requireReadable(KvReads kv, long current, RangeRequest range) {
    if (range.getRevision() > current) {
      throw new RequestFailed(WireError.FUTURE_REV);
    }
    // Use -1 as the compacted revision until the first compaction, as etcd does.
    long first = kv.wasCompacted() ? kv.compactedRevision() : -1;
    if (range.getRevision() != 0 && range.getRevision() < first) {
      throw new RequestFailed(WireError.COMPACTED);
    }
  }

  private static boolean allSerializable(List<RequestOp> branch) {
    return branch.stream().allMatch(operation -> operation.getRequestRange().getSerializable());
  }

  private static ResponseHeader headerAt(long revision) {
    return ResponseHeader.newBuilder().setRevision(revision).build();
  }
}
