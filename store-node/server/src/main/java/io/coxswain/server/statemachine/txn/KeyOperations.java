package io.coxswain.server.statemachine.txn;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.DeleteRangeResponse;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.PutResponse;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.storage.mvcc.KvRangeResult;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.WriteTxn;
import java.util.Optional;

/// Validates and executes puts, deletes and ranges in a write transaction, for single requests and
/// for the operations of a `Txn`. Validation is a separate step because there is no rollback:
/// nothing may fail once a transaction has made a change (etcd #18667).
///
/// Source: etcd `server/etcdserver/txn/{put,range,delete}.go`.
public final class KeyOperations {
  private final LeaseStore leases;

  public KeyOperations(LeaseStore leases) {
    this.leases = leases;
  }

  /// Returns the error for a put that the current state does not allow, or else empty.
  public Optional<WireError> validate(WriteTxn txn, PutRequest put) {
    if (put.getLease() != 0 && !leases.exists(put.getLease())) {
      return Optional.of(WireError.LEASE_NOT_FOUND);
    }
    boolean needsKey = put.getIgnoreValue() || put.getIgnoreLease();
    return needsKey && txn.get(put.getKey()).isEmpty()
        ? Optional.of(WireError.KEY_NOT_FOUND)
        : Optional.empty();
  }

  /// Returns the error for a range whose revision is unreadable, or else empty.
  Optional<WireError> validate(WriteTxn txn, RangeRequest range) {
    try {
      txn.checkReadable(range.getRevision());
      return Optional.empty();
    } catch (KvReads.RevisionCompacted _) {
      return Optional.of(WireError.COMPACTED);
    } catch (KvReads.RevisionInFuture _) {
      return Optional.of(WireError.FUTURE_REV);
    }
  }

  public PutResponse.Builder put(WriteTxn txn, PutRequest put, TxnResponseBudget responseBudget) {
    ByteString value = put.getValue();
    long lease = put.getLease();
    if (put.getIgnoreValue() || put.getIgnoreLease()) {
      KeyValue current = txn.get(put.getKey()).orElseThrow();
      value = put.getIgnoreValue() ? current.getValue() : value;
      lease = put.getIgnoreLease() ? current.getLease() : lease;
    }
    PutResponse.Builder response = PutResponse.newBuilder();
    boolean previous =
        put.getPrevKv() && responseBudget.tryReserve(txn, RangeQuery.ofKey(put.getKey()));
    txn.put(put.getKey(), value, lease, previous).ifPresent(response::setPrevKv);
    return response;
  }

  public DeleteRangeResponse.Builder deleteRange(
      WriteTxn txn, DeleteRangeRequest delete, TxnResponseBudget responseBudget) {
    boolean previous =
        delete.getPrevKv()
            && responseBudget.tryReserve(
                txn, RangeQuery.ofRange(delete.getKey(), delete.getRangeEnd()));
    WriteTxn.Deleted deleted = txn.deleteRange(delete.getKey(), delete.getRangeEnd(), previous);
    return DeleteRangeResponse.newBuilder()
        .setDeleted(deleted.count())
        .addAllPrevKvs(deleted.previous());
  }

  /// Reads a range. The read is skipped if no local client waits for the response, or if the
  /// response budget is exceeded.
  RangeResponse range(WriteTxn txn, RangeRequest range, TxnResponseBudget responseBudget) {
    RangeQuery query = RangeTranslation.toQuery(range);
    if (!responseBudget.tryReserve(txn, query)) {
      return RangeResponse.getDefaultInstance();
    }
    KvRangeResult found = txn.range(query);
    return RangeTranslation.toResponse(found, headerAt(found.revision()));
  }

  /// Returns the header of a response inside a transaction, which has only the revision.
  static ResponseHeader headerAt(long revision) {
    return ResponseHeader.newBuilder().setRevision(revision).build();
  }
}
