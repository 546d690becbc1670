package io.coxswain.server.frontend.api.response;

import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeScan;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Prepares a [RangeScan] in steps, so that the client's event loop can serve other calls in
/// between. A range may have millions of keys, and a sorted range must be read completely.
final class SteppedScan {
  private SteppedScan() {}

  /// Prepares the scan. Call it on the event loop, where the result completes too.
  ///
  /// @return a future that fails with [TooLarge#SORTED_RANGE] if sorting exceeds the scan's memory
  ///     limit; the scan is closed after any failure
  static CompletableFuture<RangeScan> prepare(RangeScan scan, Executor loop) {
    CompletableFuture<RangeScan> prepared = new CompletableFuture<>();
    runStep(scan, loop, prepared);
    return prepared;
  }

  private static void runStep(
      RangeScan scan, Executor loop, CompletableFuture<RangeScan> prepared) {
    try {
      if (scan.prepare()) {
        prepared.complete(scan);
      } else {
        loop.execute(() -> runStep(scan, loop, prepared));
      }
    } catch (RuntimeException failed) {
      scan.close();
      prepared.completeExceptionally(
          failed instanceof KvReads.ReadCostExceeded
              ? TooLarge.SORTED_RANGE.toException()
              : failed);
    }
  }
}
