package io.coxswain.server.frontend.api.response;

import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.statemachine.txn.RangeTranslation;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.RangeScan;
import io.coxswain.server.storage.mvcc.ReadCost;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Serves ranges of any size within the [ResponseBudget]. A range that is small and quick to read is
/// built in one piece, and any other is sent in chunks. Its size is known before any value is read.
public final class RangeResponses {
  private static final ReadCost SMALL =
      new ReadCost(ResponseBudget.SMALL_BYTES_MAX, ReadCost.STEP_NANOS);

  /// A range that costs more than this runs as background work, so that it does not block the event
  /// loop. The limit is low because one ReadIndex round can release hundreds of ranges at once.
  private static final ReadCost QUICK = new ReadCost(SMALL.bytes() / 8, SMALL.nanos() / 8);

  private final KvReads kv;
  private final Headers headers;
  private final ResponseBudget budget;
  private final CallerLoop loops;

  public RangeResponses(KvReads kv, Headers headers, ResponseBudget budget, CallerLoop loops) {
    this.kv = kv;
    this.headers = headers;
    this.budget = budget;
    this.loops = loops;
  }

  /// Reads a small range, or prepares a large one to be sent in chunks.
  ///
  /// @param request a validated request whose ReadIndex wait, if any, is over
  public CompletableFuture<RangeResult> read(RangeRequest request, ChunkedCall<?, ?> call) {
    RangeQuery query = RangeTranslation.toQuery(request);
    if (request.getRangeEnd().isEmpty()) {
      return readWithinBudget(query, call);
    }
    if (!budget.smallResponseQueue().mustWait(call.origin().holder())) {
      try {
        return readWhole(query, QUICK, call);
      } catch (KvReads.ReadCostExceeded _) {
        // Fall through and read the range as background work.
      }
    }
    return CompletableFuture.completedFuture(query)
        .thenComposeAsync(
            same -> readWithinBudget(same, call), loops.backgroundExecutor(call.origin().holder()));
  }

  private CompletableFuture<RangeResult> readWithinBudget(
      RangeQuery query, ChunkedCall<?, ?> call) {
    if (!budget.smallResponseQueue().mustWait(call.origin().holder())) {
      return readWholeOrChunked(query, call);
    }
    // Reserve the maximum, because the size is unknown until the response is built.
    return budget
        .smallResponseQueue()
        .reserve(ResponseBudget.SMALL_BYTES_MAX, false, call)
        .thenComposeAsync(
            grant -> {
              try {
                return readWholeOrChunked(query, call);
              } finally {
                grant.release();
              }
            },
            loops.backgroundExecutor(call.origin().holder()));
  }

  private CompletableFuture<RangeResult> readWholeOrChunked(
      RangeQuery query, ChunkedCall<?, ?> call) {
    try {
      return readWhole(query, SMALL, call);
    } catch (KvReads.ReadCostExceeded _) {
      return prepareChunked(query, call);
    }
  }

  /// @throws KvReads.ReadCostExceeded if the range costs more than `max`
  private CompletableFuture<RangeResult> readWhole(
      RangeQuery query, ReadCost max, ChunkedCall<?, ?> call) {
    KvRangeResult found = kv.range(query, max);
    RangeResponse response =
        RangeTranslation.toResponse(found, headers.atRevision(found.revision()));
    int bytes = response.getSerializedSize();
    if (bytes > ResponseBudget.TINY_BYTES_MAX) {
      call.whenEnded(budget.smallResponseQueue().reserveNow(bytes, call)::release);
    }
    return CompletableFuture.completedFuture(new RangeResult.Whole(response));
  }

  private CompletableFuture<RangeResult> prepareChunked(RangeQuery query, ChunkedCall<?, ?> call) {
    Executor loop = loops.backgroundExecutor(call.origin().holder());
    return budget
        .largeResponseQueue()
        .reserve(ChunkedRangeEncoder.CHUNK_BYTES, false, call)
        .thenComposeAsync(
            grant -> {
              call.whenEnded(grant::release);
              grant.suspendStallTimeout();
              RangeScan scan = kv.scan(query, budget.sortBytesMax());
              call.whenEnded(scan::close);
              return SteppedScan.prepare(scan, loop)
                  .thenApply(prepared -> chunkedResult(prepared, grant, call, loop));
            },
            loop);
  }

  private RangeResult chunkedResult(
      RangeScan prepared, ResponseBudget.Grant grant, ChunkedCall<?, ?> call, Executor loop) {
    var header = headers.atRevision(prepared.summary().revision());
    ChunkedRangeEncoder chunks = new ChunkedRangeEncoder(prepared, header, grant, loop);
    call.whenEnded(chunks::close);
    if (chunks.messageBytes() > Integer.MAX_VALUE || !call.canSendChunks()) {
      throw TooLarge.MESSAGE.toException();
    }
    return new RangeResult.Chunked(call, chunks);
  }
}
