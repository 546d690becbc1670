package io.coxswain.tools.importer;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Converts the watch events of one revision into a request that reproduces them.
final class RevisionConverter {
  /// The minimum number of consecutive deletions to merge into a range delete. Merging costs a
  /// count request, which does not pay off for fewer.
  private static final int RUN_MIN = 64;

  /// The size limit of one request: slightly above etcd's default limit, and below the new
  /// cluster's.
  private static final int REQUEST_BYTES_MAX = 1792 << 10;

  private RevisionConverter() {}

  static InternalRaftRequest.Builder toRequest(List<Event> events) {
    return txn(events.stream().map(RevisionConverter::toOperation).toList());
  }

  /// Like [#toRequest], for a revision that may have deleted more keys than fit in a request. It uses
  /// range deletes or a lease revocation instead.
  ///
  /// @param target the new cluster, which must be at the preceding revision
  static InternalRaftRequest.Builder toCondensedRequest(List<Event> events, EtcdApiClient target)
      throws IOException {
    List<RequestOp> operations = new ArrayList<>();
    for (int from = 0, to; from < events.size(); from = to) {
      to = from + 1;
      while (to < events.size() && areDeletesInKeyOrder(events.get(to - 1), events.get(to))) {
        to++;
      }
      addOperationsForEvents(events.subList(from, to), target, operations);
    }
    InternalRaftRequest.Builder request = txn(operations);
    if (request.build().getSerializedSize() > REQUEST_BYTES_MAX
        && events.stream().allMatch(RevisionConverter::isDelete)) {
      // The deletions do not fit into one request, so no etcd request could have listed them. A
      // lease revocation must have deleted the keys.
      for (KeyValue first :
          target.range(RangeRequest.newBuilder().setKey(key(events.getFirst()))).getKvsList()) {
        request.clear().getLeaseRevokeBuilder().setID(first.getLease());
      }
    }
    return request;
  }

  private static boolean areDeletesInKeyOrder(Event one, Event next) {
    return isDelete(one)
        && isDelete(next)
        && ByteString.unsignedLexicographicalComparator().compare(key(one), key(next)) < 0;
  }

  /// Adds the operations for a run of events. Deletions are merged into a range delete if the range
  /// contains no other key.
  private static void addOperationsForEvents(
      List<Event> run, EtcdApiClient target, List<RequestOp> operations) throws IOException {
    ByteString from = key(run.getFirst());
    ByteString end = key(run.getLast()).concat(EtcdApiClient.ZERO);
    if (run.size() < RUN_MIN) {
      run.forEach(event -> operations.add(toOperation(event)));
    } else if (target
                .range(RangeRequest.newBuilder().setKey(from).setRangeEnd(end).setCountOnly(true))
                .getCount()
            == run.size()
        && !hasPutInRange(operations, from, end)) {
      operations.add(
          RequestOp.newBuilder()
              .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(from).setRangeEnd(end))
              .build());
    } else {
      addOperationsForEvents(run.subList(0, run.size() / 2), target, operations);
      addOperationsForEvents(run.subList(run.size() / 2, run.size()), target, operations);
    }
  }

  private static boolean hasPutInRange(
      List<RequestOp> operations, ByteString from, ByteString end) {
    Comparator<ByteString> order = ByteString.unsignedLexicographicalComparator();
    return operations.stream()
        .map(one -> one.getRequestPut().getKey())
        .anyMatch(key -> order.compare(from, key) <= 0 && order.compare(key, end) < 0);
  }

  private static InternalRaftRequest.Builder txn(List<RequestOp> operations) {
    return InternalRaftRequest.newBuilder()
        .setTxn(TxnRequest.newBuilder().addAllSuccess(operations));
  }

  private static RequestOp toOperation(Event event) {
    return isDelete(event)
        ? RequestOp.newBuilder()
            .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key(event)))
            .build()
        : RequestOp.newBuilder()
            .setRequestPut(
                PutRequest.newBuilder()
                    .setKey(key(event))
                    .setValue(event.getKv().getValue())
                    .setLease(event.getKv().getLease()))
            .build();
  }

  private static boolean isDelete(Event event) {
    return event.getType() == Event.EventType.DELETE;
  }

  private static ByteString key(Event event) {
    return event.getKv().getKey();
  }
}
