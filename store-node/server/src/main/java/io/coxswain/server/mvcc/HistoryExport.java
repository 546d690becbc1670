package io.coxswain.server.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.server.world.StateStore;
import io.coxswain.server.world.StateStore.Family;
import java.io.IOException;
import java.util.Optional;

/// The history in a view, in the terms of etcd's buckets `key` and `meta`.
public final class HistoryExport {
  /// Three varints.
  private static final int HEADER_BYTES_MAX = 30;

  private final StateStore.View view;
  private final Counters counters;

  public HistoryExport(StateStore.View view) throws IOException {
    this.view = view;
    this.counters = Counters.decode(view.get(Family.META, Counters.key()));
  }

  /// The revision that the view stands at.
  public long revision() {
    return counters.revision();
  }

  /// The compacted revision as a key; empty: there was no compaction.
  public Optional<ByteString> scheduledCompaction() {
    return counters.compacted() < 0
        ? Optional.empty()
        : Optional.of(ByteString.copyFrom(HistoryKey.firstOf(counters.compacted())));
  }

  /// The same once its records are removed. Without it etcd compacts again when it starts.
  public Optional<ByteString> finishedCompaction() {
    return scheduledCompaction().filter(_ -> counters.isSwept());
  }

  /// All records under etcd's keys, without those of a transaction that is half written. Their values need [#message].
  public StateStore.Cursor records() {
    return view.scanUncached(
        Family.HISTORY, HistoryKey.firstOf(0), Optional.of(HistoryKey.firstOf(revision() + 1)));
  }

  /// A record as etcd stores it.
  public static ByteString message(byte[] record) {
    return HistoryRecord.decode(record).message();
  }

  /// The length of that for the record that a cursor stands on, without copying it.
  public static int messageBytes(StateStore.Cursor record) {
    byte[] head = new byte[HEADER_BYTES_MAX];
    int bytes = record.valueInto(head);
    return bytes - head.length + message(head).size();
  }
}
