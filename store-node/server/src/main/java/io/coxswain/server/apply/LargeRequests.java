package io.coxswain.server.apply;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.lease.LeaseStore;
import io.coxswain.server.mvcc.KvWrites;
import java.util.List;

/// Finds the requests that delete more keys than may be in memory as changes. Puts are bounded by the size of their request. What is
/// large decides about memory only: the state after it is the same either way.
final class LargeRequests {
  private final KvWrites kv;
  private final LeaseStore leases;

  LargeRequests(KvWrites kv, LeaseStore leases) {
    this.kv = kv;
    this.leases = leases;
  }

  boolean contain(Command command) {
    return switch (command) {
      case Command.DeleteRange(var request) -> isLarge(deletionBytes(request));
      case Command.Txn(var request) -> isLarge(deletionBytes(request));
      case Command.RevokeLease(var request) -> isLarge(deletionBytes(request.getID()));
      case Command.Import(_, var changes) ->
          changes.stream().anyMatch(change -> contain(change.command()));
      case Command.Standby standby -> standby.replayed().anyMatch(this::contain);
      case Command.Put _,
          Command.Compact _,
          Command.GrantLease _,
          Command.CheckpointLeases _,
          Command.Alarm _,
          Command.SetClusterVersion _,
          Command.RaiseFeatureLevel _,
          Command.UpdateCoordination _,
          Command.ChangeTenants _,
          Command.PublishMember _,
          Command.ChangeAuth _ ->
          false;
    };
  }

  private static boolean isLarge(long bytes) {
    return bytes > KvWrites.PIECE_BYTES;
  }

  /// Both branches count: which one is taken is not known yet.
  private long deletionBytes(TxnRequest txn) {
    return deletionBytes(txn.getSuccessList()) + deletionBytes(txn.getFailureList());
  }

  private long deletionBytes(List<RequestOp> branch) {
    long bytes = 0;
    for (RequestOp operation : branch) {
      if (isLarge(bytes)) {
        break;
      }
      if (operation.hasRequestDeleteRange()) {
        bytes += deletionBytes(operation.getRequestDeleteRange());
      } else if (operation.hasRequestTxn()) {
        bytes += deletionBytes(operation.getRequestTxn());
      }
    }
    return bytes;
  }

  /// One key is as little as a put.
  private long deletionBytes(DeleteRangeRequest delete) {
    return delete.getRangeEnd().isEmpty()
        ? 0
        : kv.deletionBytes(delete.getKey(), delete.getRangeEnd());
  }

  private long deletionBytes(long lease) {
    long bytes = 0;
    for (ByteString key : leases.keysOf(lease)) {
      bytes += kv.deletionBytes(key, ByteString.EMPTY);
      if (isLarge(bytes)) {
        break;
      }
    }
    return bytes;
  }
}
