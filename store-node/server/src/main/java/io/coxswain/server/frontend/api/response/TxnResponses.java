package io.coxswain.server.frontend.api.response;

import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.statemachine.txn.ReadOnlyTxn;
import io.coxswain.server.storage.mvcc.KvReads;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// Keeps the responses of transactions and writes within the [ResponseBudget]. They cannot be
/// chunked, so a request is rejected up front if its response cannot fit or if it would take too
/// long to apply.
public final class TxnResponses {
  private final KvReads kv;
  private final Headers headers;
  private final ResponseBudget budget;
  private final CallerLoop loops;
  private final TxnCost cost;

  public TxnResponses(KvReads kv, Headers headers, ResponseBudget budget, CallerLoop loops) {
    this.kv = kv;
    this.headers = headers;
    this.budget = budget;
    this.loops = loops;
    this.cost = new TxnCost(kv, budget.largeResponseQueue().bytesMax());
  }

  /// Executes a read-only transaction once there is memory for its response.
  ///
  /// @throws io.coxswain.server.base.fault.RequestFailed if the response can never fit
  public CompletableFuture<TxnResponse> executeReadOnly(
      TxnRequest request, ChunkedCall<?, ?> call) {
    long bytes = estimateResponseBytes(request, 0);
    if (!needsMemoryReservation(bytes)) {
      return CompletableFuture.completedFuture(execute(request));
    }
    return reserveMemory(bytes, call)
        .thenApply(permit -> {
          TxnResponse response = execute(request);
          permit.recordProgress(0);
          return response;
        });
  }

  private TxnResponse execute(TxnRequest request) {
    TxnResponse response = ReadOnlyTxn.execute(kv, request);
    return response.toBuilder()
        .setHeader(headers.atRevision(response.getHeader().getRevision()))
        .build();
  }

  /// Estimates the response size of a validated transaction.
  ///
  /// @param spentNanos the time for authorization, which counts against the transaction's time
  ///     limit
  /// @throws io.coxswain.server.base.fault.RequestFailed if the response can never fit
  public long estimateResponseBytes(TxnRequest request, long spentNanos) {
    return estimateOrReject(() -> cost.estimateResponseBytes(request, spentNanos));
  }

  /// Estimates the size of the previous value that a put returns.
  public long estimateResponseBytes(PutRequest request) {
    return request.getPrevKv() ? estimateOrReject(() -> cost.estimateResponseBytes(request)) : 0;
  }

  /// Estimates the size of the previous values that a deletion returns.
  public long estimateResponseBytes(DeleteRangeRequest request) {
    return request.getPrevKv() ? estimateOrReject(() -> cost.estimateResponseBytes(request)) : 0;
  }

  private static long estimateOrReject(LongSupplier bytes) {
    try {
      return bytes.getAsLong();
    } catch (KvReads.ReadCostExceeded _) {
      throw TooLarge.TXN.toException();
    }
  }

  /// Whether a response of this size counts against the budget.
  public static boolean needsMemoryReservation(long bytes) {
    return bytes > ResponseBudget.TINY_BYTES_MAX;
  }

  /// Waits for memory for a response, and completes on the caller's loop. The permit is released when the call ends.
  public CompletableFuture<ResponsePermit> reserveMemory(long bytes, ChunkedCall<?, ?> call) {
    return budget
        .queueFor(bytes)
        .reserve(bytes, false, call)
        .thenApplyAsync(
            grant -> {
              call.whenEnded(grant::release);
              grant.suspendStallTimeout();
              return grant;
            },
            loops.backgroundExecutor(call.origin().holder()));
  }
}
