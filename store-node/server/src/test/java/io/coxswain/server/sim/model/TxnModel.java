package io.coxswain.server.sim.model;

import static io.coxswain.server.base.fault.RequestFailed.rejectIf;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.DeleteRangeResponse;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.PutResponse;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.etcd.ResponseOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// One transaction on the keys. All comparisons and checks see the state before it.
final class TxnModel {
  private final KeyModel before;
  private KeyModel now;

  TxnModel(KeyModel before) {
    this.before = before;
    this.now = before;
  }

  /// The keys with the changes so far.
  KeyModel keys() {
    return now;
  }

  /// The comparisons and operations of all branches, at any depth. Any other request is its own only part.
  static Stream<Message> parts(Message request) {
    if (!(request instanceof TxnRequest txn)) {
      return Stream.of(request);
    }
    return Stream.concat(
        txn.getCompareList().stream(),
        Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
            .flatMap(operation -> parts(unwrap(operation))));
  }

  /// The operations that will run, in order.
  List<Message> chosen(Message request) {
    return request instanceof TxnRequest txn
        ? branch(txn).stream().flatMap(operation -> chosen(unwrap(operation)).stream()).toList()
        : List.of(request);
  }

  private static Message unwrap(RequestOp operation) {
    return (Message) Iterables.getOnlyElement(operation.getAllFields().values());
  }

  private boolean succeeds(TxnRequest txn) {
    return txn.getCompareList().stream().allMatch(before::holds);
  }

  private List<RequestOp> branch(TxnRequest txn) {
    return succeeds(txn) ? txn.getSuccessList() : txn.getFailureList();
  }

  /// Throws the error of the first operation that cannot run.
  void check(Message request, Set<Long> leases) {
    Set<KeyValue> deleted = new HashSet<>();
    for (Message operation : chosen(request)) {
      if (operation instanceof RangeRequest range) {
        before.requireReadable(range.getRevision());
      } else if (operation instanceof DeleteRangeRequest delete) {
        deleted.addAll(before.within(delete.getKey(), delete.getRangeEnd()));
      } else if (operation instanceof PutRequest put) {
        rejectIf(
            put.getLease() != 0 && !leases.contains(put.getLease()), WireError.LEASE_NOT_FOUND);
        rejectIf(
            (put.getIgnoreValue() || put.getIgnoreLease())
                && before.get(put.getKey()).map(deleted::contains).orElse(true),
            WireError.KEY_NOT_FOUND);
      }
    }
  }

  /// Runs a put, a deletion or a transaction that has passed [#check].
  Message run(Message request) {
    return switch (request) {
      case PutRequest put -> put(put);
      case DeleteRangeRequest delete -> delete(delete);
      default -> txn((TxnRequest) request);
    };
  }

  private TxnResponse txn(TxnRequest request) {
    TxnResponse.Builder response =
        TxnResponse.newBuilder()
            .setHeader(ResponseHeader.getDefaultInstance())
            .setSucceeded(succeeds(request));
    for (RequestOp operation : branch(request)) {
      ResponseOp.Builder result = response.addResponsesBuilder();
      switch (operation.getRequestCase()) {
        case REQUEST_RANGE -> result.setResponseRange(now.range(operation.getRequestRange()));
        case REQUEST_PUT -> result.setResponsePut(put(operation.getRequestPut()));
        case REQUEST_DELETE_RANGE ->
            result.setResponseDeleteRange(delete(operation.getRequestDeleteRange()));
        case REQUEST_TXN -> result.setResponseTxn(txn(operation.getRequestTxn()));
        case REQUEST_NOT_SET -> throw new AssertionError("not generated");
      }
    }
    return response.build();
  }

  private PutResponse put(PutRequest request) {
    Optional<KeyValue> previous = now.get(request.getKey());
    KeyValue old = previous.orElse(KeyValue.getDefaultInstance());
    Event.Builder event = Event.newBuilder();
    event
        .getKvBuilder()
        .setKey(request.getKey())
        .setValue(request.getIgnoreValue() ? old.getValue() : request.getValue())
        .setLease(request.getIgnoreLease() ? old.getLease() : request.getLease())
        .setCreateRevision(previous.isPresent() ? old.getCreateRevision() : before.revision() + 1)
        .setVersion(old.getVersion() + 1);
    previous.ifPresent(event::setPrevKv);
    add(event);
    PutResponse.Builder response = PutResponse.newBuilder().setHeader(now.header());
    previous.filter(_ -> request.getPrevKv()).ifPresent(response::setPrevKv);
    return response.build();
  }

  private DeleteRangeResponse delete(DeleteRangeRequest request) {
    List<KeyValue> found = now.within(request.getKey(), request.getRangeEnd());
    found.forEach(each -> delete(each.getKey()));
    return DeleteRangeResponse.newBuilder()
        .setHeader(now.header())
        .setDeleted(found.size())
        .addAllPrevKvs(request.getPrevKv() ? found : List.of())
        .build();
  }

  void delete(ByteString key) {
    add(
        Event.newBuilder()
            .setType(Event.EventType.DELETE)
            .setKv(KeyValue.newBuilder().setKey(key))
            .setPrevKv(now.get(key).orElseThrow()));
  }

  private void add(Event.Builder event) {
    now = new KeyModel(before.history(), before.revision() + 1, before.compacted());
    event.getKvBuilder().setModRevision(now.revision());
    now.history().add(event.build());
  }
}
