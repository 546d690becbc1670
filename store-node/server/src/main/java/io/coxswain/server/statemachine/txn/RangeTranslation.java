package io.coxswain.server.statemachine.txn;

import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeRequest.SortOrder;
import io.coxswain.api.etcd.RangeRequest.SortTarget;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.RangeQuery.Filters;
import io.coxswain.server.storage.mvcc.RangeQuery.Order;
import io.coxswain.server.storage.mvcc.RangeQuery.Target;

/// Converts between etcd's range messages and the MVCC store's query and result types.
public final class RangeTranslation {
  private RangeTranslation() {}

  /// @param request must have been validated
  public static RangeQuery toQuery(RangeRequest request) {
    return new RangeQuery(
        request.getKey(),
        request.getRangeEnd(),
        request.getRevision(),
        Math.max(0, request.getLimit()),
        toOrder(request.getSortOrder()),
        toTarget(request.getSortTarget()),
        request.getKeysOnly(),
        request.getCountOnly(),
        new Filters(
            request.getMinModRevision(),
            request.getMaxModRevision(),
            request.getMinCreateRevision(),
            request.getMaxCreateRevision()));
  }

  public static RangeResponse toResponse(KvRangeResult result, ResponseHeader header) {
    return RangeResponse.newBuilder()
        .setHeader(header)
        .addAllKvs(result.keyValues())
        .setMore(result.more())
        .setCount(result.count())
        .build();
  }

  private static Order toOrder(SortOrder order) {
    return switch (order) {
      case NONE -> Order.NONE;
      case ASCEND -> Order.ASCENDING;
      case DESCEND -> Order.DESCENDING;
      case UNRECOGNIZED -> throw new IllegalArgumentException("sort order was not checked");
    };
  }

  private static Target toTarget(SortTarget target) {
    return switch (target) {
      case KEY -> Target.KEY;
      case VERSION -> Target.VERSION;
      case CREATE -> Target.CREATE;
      case MOD -> Target.MOD;
      case VALUE -> Target.VALUE;
      case UNRECOGNIZED -> throw new IllegalArgumentException("sort target was not checked");
    };
  }
}
