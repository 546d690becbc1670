package io.coxswain.server.frontend.api;

import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.KvReads.ReadCostExceeded;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.RangeScan;

/// A range scan whose result is known in advance.
final class FakeScan {
  private FakeScan() {}

  /// @param searchSteps how often the scan pauses before it has the result
  static RangeScan of(RangeQuery query, KvRangeResult answer, long heldBytesMax, int searchSteps) {
    int bytes =
        RangeResponse.newBuilder().addAllKvs(answer.keyValues()).build().getSerializedSize();
    RangeScan.Found found =
        new RangeScan.Found(
            new RangeScan.Summary(answer.revision(), answer.count(), answer.more(), bytes),
            answer.keyValues().iterator());
    if (query.target() != RangeQuery.Target.KEY && bytes > heldBytesMax) {
      return new RangeScan(
          () -> {
            throw new ReadCostExceeded();
          },
          () -> {});
    }
    int[] steps = {searchSteps};
    return new RangeScan(() -> steps[0]-- > 0 ? null : found, () -> {});
  }
}
