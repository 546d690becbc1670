package io.coxswain.tools.keys;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.api.text.KeyText;
import io.coxswain.client.Failures;
import io.coxswain.server.base.keys.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Writes changes in bounded transactions that fail if another client has written in between.
final class GuardedWriter {
  /// The maximum number of keys and bytes per transaction. Both are below the defaults of
  /// `--max-txn-ops` and `--max-request-bytes`.
  static final int TXN_KEYS_MAX = 100;

  private static final int TXN_BYTES_MAX = 256 << 10;

  /// The largest prefix, in keys, for which each transaction checks the whole prefix for concurrent
  /// writes. That check makes every member scan the prefix while other writes wait.
  private static final int COMPARED_KEYS_MAX = 10_000;

  private final LiveCluster cluster;
  private final KeyRange prefix;
  private final boolean comparesPrefix;
  private final List<TxnRequest> pending = new ArrayList<>();
  private int txnKeys = TXN_KEYS_MAX;
  private long pendingBytes;
  private long revision;
  private long written;

  /// @param keys the maximum number of keys in the prefix during the restore
  /// @param revision the revision at which the prefix was read
  GuardedWriter(LiveCluster cluster, KeyRange prefix, long keys, long revision) {
    this.cluster = cluster;
    this.prefix = prefix;
    this.comparesPrefix = keys <= COMPARED_KEYS_MAX;
    this.revision = revision;
  }

  /// Builds the conditional transaction that puts or deletes one key.
  static TxnRequest toTxn(PrefixDiff.Difference difference) {
    KeyValue wanted = difference.wanted();
    RequestOp.Builder write = RequestOp.newBuilder();
    if (difference.action() == PrefixDiff.Action.DELETE) {
      write.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(wanted.getKey()));
    } else {
      write.setRequestPut(
          PutRequest.newBuilder()
              .setKey(wanted.getKey())
              .setValue(wanted.getValue())
              .setLease(wanted.getLease()));
    }
    return TxnRequest.newBuilder()
        .addCompare(
            modRevisionCompare(
                KeyRange.ofKey(wanted.getKey()),
                Compare.CompareResult.EQUAL,
                difference.current().getModRevision()))
        .addSuccess(write)
        .build();
  }

  private static Compare modRevisionCompare(
      KeyRange keys, Compare.CompareResult result, long revision) {
    return Compare.newBuilder()
        .setKey(keys.from())
        .setRangeEnd(keys.rangeEnd())
        .setTarget(Compare.CompareTarget.MOD)
        .setResult(result)
        .setModRevision(revision)
        .build();
  }

  /// The revision of the last transaction.
  long revision() {
    return revision;
  }

  /// The number of acknowledged changes.
  long writtenCount() {
    return written;
  }

  void add(TxnRequest change) throws IOException {
    if (pending.size() >= txnKeys || pendingBytes + change.getSerializedSize() > TXN_BYTES_MAX) {
      flush();
    }
    pending.add(change);
    pendingBytes += change.getSerializedSize();
  }

  void flush() throws IOException {
    while (!pending.isEmpty()) {
      List<TxnRequest> changes = pending.subList(0, Math.min(txnKeys, pending.size()));
      try {
        commit(changes);
        changes.clear();
      } catch (IOException failed) {
        if (!Failures.hasWireError(failed, WireError.TOO_MANY_OPS)
            && !Failures.hasWireError(failed, WireError.REQUEST_TOO_LARGE)) {
          throw failed;
        }
        if (changes.size() == 1) {
          throw new IOException(
              "the key %s does not fit into a transaction; raise the members' --max-request-bytes, or put its value yourself"
                  .formatted(KeyText.formatName(changes.getFirst().getCompare(0).getKey())),
              failed);
        }
        txnKeys = changes.size() / 2;
      }
    }
    pendingBytes = 0;
  }

  private void commit(List<TxnRequest> changes) throws IOException {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    changes.forEach(txn::mergeFrom);
    if (comparesPrefix) {
      txn.addCompare(modRevisionCompare(prefix, Compare.CompareResult.LESS, revision + 1));
    }
    TxnResponse response = cluster.commit(txn.build());
    if (!response.getSucceeded()) {
      throw new ConcurrentWrite("the prefix");
    }
    revision = response.getHeader().getRevision();
    written += changes.size();
  }
}
