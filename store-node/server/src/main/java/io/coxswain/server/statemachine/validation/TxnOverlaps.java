package io.coxswain.server.statemachine.validation;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.RequestOp.RequestCase;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.base.keys.KeyRangeSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Rejects a transaction branch that puts a key twice, or both puts and deletes it, because the
/// events of one revision are unordered. The two branches of a nested transaction are mutually
/// exclusive, so they may touch the same keys.
///
/// This matches etcd's `checkIntervals` (`v3rpc/key.go`) exactly, including its gaps. The deletes
/// of a nested transaction are not checked against the puts of an earlier sibling, and an
/// open-ended delete conflicts with nothing.
final class TxnOverlaps {
  private final Set<ByteString> puts = new HashSet<>();
  private final KeyRangeSet deletes = new KeyRangeSet();

  private TxnOverlaps() {}

  static void check(List<RequestOp> branch) {
    new TxnOverlaps().add(branch);
  }

  private TxnOverlaps add(List<RequestOp> branch) {
    for (RequestOp operation : branch) {
      if (operation.getRequestCase() == RequestCase.REQUEST_DELETE_RANGE) {
        deletes.add(rangeOf(operation.getRequestDeleteRange()));
      }
    }
    for (RequestOp operation : branch) {
      if (operation.getRequestCase() == RequestCase.REQUEST_TXN) {
        addNested(operation.getRequestTxn());
      }
    }
    for (RequestOp operation : branch) {
      if (operation.getRequestCase() == RequestCase.REQUEST_PUT) {
        addPut(operation.getRequestPut().getKey(), Set.of());
      }
    }
    return this;
  }

  /// Returns the key range of a delete. Like etcd's check and unlike [KeyRange#of], it treats a
  /// range end of one zero byte as a literal key, not as an open end.
  private static KeyRange rangeOf(DeleteRangeRequest delete) {
    return delete.getRangeEnd().isEmpty()
        ? KeyRange.ofKey(delete.getKey())
        : new KeyRange(delete.getKey(), Optional.of(delete.getRangeEnd()));
  }

  private void addNested(TxnRequest nested) {
    TxnOverlaps success = new TxnOverlaps().add(nested.getSuccessList());
    TxnOverlaps failure = new TxnOverlaps().add(nested.getFailureList());
    success.puts.forEach(key -> addPut(key, Set.of()));
    failure.puts.forEach(key -> addPut(key, success.puts));
    deletes.addAll(success.deletes);
    deletes.addAll(failure.deletes);
  }

  /// @param allowed the keys that the other branch of the same nested transaction puts, which do
  ///     not count as duplicates
  private void addPut(ByteString key, Set<ByteString> allowed) {
    boolean twice = !puts.add(key) && !allowed.contains(key);
    if (twice || deletes.contains(key)) {
      throw new RequestFailed(WireError.DUPLICATE_KEY);
    }
  }
}
