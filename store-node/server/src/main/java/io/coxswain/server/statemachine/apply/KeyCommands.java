package io.coxswain.server.statemachine.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.CompactionResponse;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.txn.KeyOperations;
import io.coxswain.server.statemachine.txn.TxnPlan;
import io.coxswain.server.storage.mvcc.Change;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.KvWrites;
import io.coxswain.server.storage.mvcc.WriteTxn;
import java.util.List;
import java.util.Optional;

/// Applies key-value commands. Each runs in one write transaction, so all its changes share one
/// revision.
final class KeyCommands {
  private final KvWrites kv;
  private final LeaseStore leases;
  private final KeyOperations operations;
  private final TenantCommands tenants;

  KeyCommands(KvWrites kv, LeaseStore leases, TenantCommands tenants) {
    this.kv = kv;
    this.leases = leases;
    this.tenants = tenants;
    this.operations = new KeyOperations(leases);
  }

  Result put(PutRequest request, ApplyGroup group) {
    WriteTxn txn = beginTxn(group);
    Optional<WireError> refusal = operations.validate(txn, request);
    if (refusal.isEmpty() && tenants.exceedsEnforcedLimit(request, group)) {
      return endTxnWithError(txn, group, WireError.NO_SPACE);
    }
    return refusal.isPresent()
        ? endTxnWithError(txn, group, refusal.get())
        : endTxnWithResponse(txn, group, operations.put(txn, request, group.responseBudget()));
  }

  Result deleteRange(DeleteRangeRequest request, ApplyGroup group) {
    WriteTxn txn = beginTxn(group);
    return endTxnWithResponse(
        txn, group, operations.deleteRange(txn, request, group.responseBudget()));
  }

  Result txn(TxnRequest request, ApplyGroup group) {
    WriteTxn txn = beginTxn(group);
    TxnPlan plan = TxnPlan.chooseBranches(txn, request);
    Optional<WireError> refusal = plan.validate(txn, operations);
    if (refusal.isEmpty() && tenants.exceedsEnforcedLimit(plan, group)) {
      return endTxnWithError(txn, group, WireError.NO_SPACE);
    }
    return refusal.isPresent()
        ? endTxnWithError(txn, group, refusal.get())
        : endTxnWithResponse(txn, group, plan.execute(txn, operations, group.responseBudget()));
  }

  Result compact(CompactionRequest request, ApplyGroup group) {
    try {
      kv.compact(request.getRevision());
    } catch (KvReads.RevisionCompacted _) {
      return new Result.Refused(WireError.COMPACTED);
    } catch (KvReads.RevisionInFuture _) {
      return new Result.Refused(WireError.FUTURE_REV);
    }
    return new Result.Done(CompactionResponse.getDefaultInstance(), revision(group));
  }

  /// Raises the revision and marks it as compacted, so that every watcher has to list its keys again.
  void skipRevisions(long count, ApplyGroup group) {
    kv.bumpRevision(count);
    group.recordRevisionBump(revision(group));
  }

  /// Deletes the keys of a lease at one revision. The caller detaches them by removing the lease.
  ///
  /// @param keys the keys, in the same order on every member
  /// @return the revision after the deletion
  long deleteLeaseKeys(List<ByteString> keys, ApplyGroup group) {
    WriteTxn txn = kv.beginChunked(group.undoableBatch(), group.chunkWriter(_ -> {}));
    keys.forEach(key -> txn.deleteRange(key, ByteString.EMPTY, false));
    long revision = txn.revision();
    group.recordChanges(revision, txn.end());
    return revision;
  }

  /// Returns the current revision, including the group's unpublished changes.
  long revision(ApplyGroup group) {
    return endTxn(kv.begin(group.undoableBatch()), group);
  }

  private WriteTxn beginTxn(ApplyGroup group) {
    return kv.beginChunked(
        group.undoableBatch(),
        group.chunkWriter(changes -> updateLeaseAttachments(changes, group)));
  }

  private Result endTxnWithResponse(WriteTxn txn, ApplyGroup group, MessageLite.Builder response) {
    long revision = endTxn(txn, group);
    return new Result.Done(response.build(), revision);
  }

  private Result endTxnWithError(WriteTxn txn, ApplyGroup group, WireError error) {
    endTxn(txn, group);
    return new Result.Refused(error);
  }

  private long endTxn(WriteTxn txn, ApplyGroup group) {
    long revision = txn.revision();
    List<Change> changes = txn.end();
    updateLeaseAttachments(changes, group);
    group.recordChanges(revision, changes);
    return revision;
  }

  private void updateLeaseAttachments(List<Change> changes, ApplyGroup group) {
    for (Change change : changes) {
      long lease = change.isDelete() ? 0 : change.keyValue().getLease();
      // A deletion can detach any number of keys from leases, so those writes go to the undoable
      // batch, which is written in chunks. A key that was attached earlier in this group is an
      // exception, because crash recovery can restore only attachments that were already stored. A
      // put needs no chunks, because it changes the attachment of only one key.
      boolean undoable = change.isDelete() && group.startsAfter(change.previousModRevision());
      StateStore.Batch batch = undoable ? group.undoableBatch() : group.batch();
      leases.moveKey(batch, change.keyValue().getKey(), change.previousLease(), lease);
    }
  }
}
