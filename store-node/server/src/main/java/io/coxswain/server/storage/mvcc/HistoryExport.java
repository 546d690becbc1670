package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;
import java.util.Optional;

/// Exports the MVCC history of a view in the format of etcd's `key` and `meta` buckets.
public final class HistoryExport {
  /// The maximum size of a record header, which is three varints.
  private static final int HEADER_BYTES_MAX = 30;

  private final StateStore.View view;
  private final Counters counters;

  public HistoryExport(StateStore.View view) throws IOException {
    this.view = view;
    this.counters = Counters.decode(view.get(Family.META, Counters.key()));
  }

  /// Returns the current revision of the view.
  public long revision() {
    return counters.revision();
  }

  /// Returns the compacted revision as a revision key, or empty if there was no compaction.
  public Optional<ByteString> scheduledCompaction() {
    return counters.compacted() < 0
        ? Optional.empty()
        : Optional.of(ByteString.copyFrom(HistoryKey.firstKeyOf(counters.compacted())));
  }

  /// Returns [#scheduledCompaction()] if all compacted records are deleted, or else empty. Without
  /// this value, etcd repeats the compaction at startup.
  public Optional<ByteString> finishedCompaction() {
    return scheduledCompaction().filter(_ -> counters.isCompactionFinished());
  }

  /// Scans the records, excluding those of a partly written transaction. The keys are in etcd's
  /// format; convert the values with [#toEtcdValue].
  public StateStore.Cursor scanRecords() {
    return view.scanUncached(
        Family.HISTORY,
        HistoryKey.firstKeyOf(0),
        Optional.of(HistoryKey.firstKeyOf(revision() + 1)));
  }

  /// Converts a history record to the value that etcd stores.
  public static ByteString toEtcdValue(byte[] record) {
    return HistoryRecord.decode(record).serializedKeyValue();
  }

  /// Returns the size of [#toEtcdValue] for the cursor's current record, without copying the record.
  public static int etcdValueBytes(StateStore.Cursor record) {
    byte[] head = new byte[HEADER_BYTES_MAX];
    int bytes = record.copyValueInto(head);
    return bytes - head.length + toEtcdValue(head).size();
  }
}
