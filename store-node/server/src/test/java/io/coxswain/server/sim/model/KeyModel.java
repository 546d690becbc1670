package io.coxswain.server.sim.model;

import static io.coxswain.server.base.fault.RequestFailed.rejectIf;
import static io.coxswain.server.sim.model.KeyHistory.BYTEWISE;
import static io.coxswain.server.sim.model.KeyHistory.UNBOUNDED;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeRequest.SortOrder;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.mvcc.KeyValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The keys at one revision. Only the newest instance of a history may be changed, by a [TxnModel].
///
/// @param compacted -1 before the first compaction
public record KeyModel(KeyHistory history, long revision, long compacted) {
  public static KeyModel empty() {
    return new KeyModel(new KeyHistory(), 1, -1);
  }

  public List<KeyValue> all() {
    return within(UNBOUNDED, UNBOUNDED);
  }

  public List<ByteString> keysOf(long lease) {
    return all().stream().filter(each -> each.getLease() == lease).map(KeyValue::getKey).toList();
  }

  List<KeyValue> within(ByteString key, ByteString end) {
    return history.range(key, end, revision);
  }

  Optional<KeyValue> get(ByteString key) {
    return within(key, ByteString.EMPTY).stream().findFirst();
  }

  KeyModel compact(long at) {
    rejectIf(at <= compacted, WireError.COMPACTED);
    rejectIf(at > revision, WireError.FUTURE_REV);
    return new KeyModel(history, revision, at);
  }

  /// Raises the revision, and marks it as compacted, unless `count` is 0.
  KeyModel skip(long count) {
    return count == 0 ? this : new KeyModel(history, revision + count, revision + count);
  }

  void requireReadable(long at) {
    rejectIf(at > revision, WireError.FUTURE_REV);
    rejectIf(at > 0 && at < compacted, WireError.COMPACTED);
  }

  ResponseHeader header() {
    return ResponseHeader.newBuilder().setRevision(revision).build();
  }

  RangeResponse range(RangeRequest request) {
    requireReadable(request.getRevision());
    long at = request.getRevision() > 0 ? request.getRevision() : revision;
    List<KeyValue> all = history.range(request.getKey(), request.getRangeEnd(), at);
    RangeResponse.Builder response =
        RangeResponse.newBuilder().setHeader(header()).setCount(all.size());
    if (request.getCountOnly()) {
      return response.build();
    }
    long limit = request.getLimit() > 0 ? request.getLimit() : all.size();
    // Without an order or a filter, etcd reads one key more than the limit, and sorts only those.
    boolean cutsFirst = request.getSortOrder() == SortOrder.NONE && !hasFilter(request);
    List<KeyValue> sorted =
        all.stream()
            .limit(cutsFirst ? limit + 1 : all.size())
            .filter(each -> passes(each, request))
            .sorted(order(request))
            .toList();
    sorted.stream()
        .limit(limit)
        .map(each -> request.getKeysOnly() ? each.toBuilder().clearValue().build() : each)
        .forEach(response::addKvs);
    return response.setMore(sorted.size() > limit).build();
  }

  private static boolean hasFilter(RangeRequest request) {
    return request.getMinModRevision() != 0
        || request.getMaxModRevision() != 0
        || request.getMinCreateRevision() != 0
        || request.getMaxCreateRevision() != 0;
  }

  private static boolean passes(KeyValue each, RangeRequest request) {
    return isBetween(
            each.getModRevision(), request.getMinModRevision(), request.getMaxModRevision())
        && isBetween(
            each.getCreateRevision(),
            request.getMinCreateRevision(),
            request.getMaxCreateRevision());
  }

  private static boolean isBetween(long revision, long min, long max) {
    return revision >= min && (max == 0 || revision <= max);
  }

  private static Comparator<KeyValue> order(RangeRequest request) {
    Comparator<KeyValue> ascending =
        switch (request.getSortTarget()) {
          case KEY -> Comparator.comparing(KeyValue::getKey, BYTEWISE);
          case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
          case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
          case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
          case VALUE -> Comparator.comparing(KeyValue::getValue, BYTEWISE);
          case UNRECOGNIZED -> throw new AssertionError("not generated");
        };
    return request.getSortOrder() == SortOrder.DESCEND ? ascending.reversed() : ascending;
  }

  boolean holds(Compare compare) {
    List<KeyValue> found = within(compare.getKey(), compare.getRangeEnd());
    return found.isEmpty()
        ? compare.getTarget() != Compare.CompareTarget.VALUE
            && holds(compare, KeyValue.getDefaultInstance())
        : found.stream().allMatch(each -> holds(compare, each));
  }

  private static boolean holds(Compare compare, KeyValue each) {
    int order =
        switch (compare.getTarget()) {
          case VERSION -> Long.compare(each.getVersion(), compare.getVersion());
          case CREATE -> Long.compare(each.getCreateRevision(), compare.getCreateRevision());
          case MOD -> Long.compare(each.getModRevision(), compare.getModRevision());
          case LEASE -> Long.compare(each.getLease(), compare.getLease());
          case VALUE -> BYTEWISE.compare(each.getValue(), compare.getValue());
          case UNRECOGNIZED -> throw new AssertionError("not generated");
        };
    return switch (compare.getResult()) {
      case EQUAL -> order == 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case NOT_EQUAL -> order != 0;
      case UNRECOGNIZED -> throw new AssertionError("not generated");
    };
  }
}
