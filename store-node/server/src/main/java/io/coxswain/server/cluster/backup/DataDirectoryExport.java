package io.coxswain.server.cluster.backup;

import io.coxswain.raft.Entry;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.version.FormatFile;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.state.StateDirectory;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.storage.wal.RecoveredLog;
import io.coxswain.server.storage.wal.WriteAheadLog;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.OptionalLong;

/// Writes the data of a stopped member as an etcd snapshot file: its state store, plus the entries of its WAL that follow. It changes the
/// directory that it reads, so it must be given a copy.
public final class DataDirectoryExport {
  private static final int BATCH_BYTES = 1 << 20;

  private final WriteAheadLog wal;
  private final RecoveredLog log;

  /// The position in the Raft log at which the export ends.
  ///
  /// @param beforeIndex the first entry to exclude, or empty to apply the whole WAL
  /// @param term that entry's term. By Raft's log matching property, a WAL that has this entry also
  ///     has the cluster's earlier entries.
  public record End(OptionalLong beforeIndex, OptionalLong term) {}

  private DataDirectoryExport(WriteAheadLog wal, RecoveredLog log) {
    this.wal = wal;
    this.log = log;
  }

  /// Writes the snapshot file and returns a description of its contents.
  ///
  /// @throws IOException also if this member does not have the data up to `end`
  public static String run(
      Disk dataDirCopy, StateStore.Opener stores, MemoryPlan memory, End end, OutputStream file)
      throws IOException {
    var _ = new FormatFile(dataDirCopy).read();
    WriteAheadLog.Opened opened = WriteAheadLog.open(dataDirCopy, DataLayout.WAL);
    String state =
        new StateDirectory(dataDirCopy).recoverCurrent(opened.recovered().snapshot().index());
    try (WriteAheadLog wal = opened.log();
        StateStore store = stores.open(state)) {
      return new DataDirectoryExport(wal, opened.recovered())
          .export(new LoadedSnapshot(store, memory, () -> {}), end, file);
    }
  }

  private String export(LoadedSnapshot state, End end, OutputStream file) throws IOException {
    long last = end.beforeIndex().orElse(log.lastIndex() + 1) - 1;
    requireEntries(state.index(), last);
    long committed = Math.max(state.index(), log.hardState().commit());
    if (end.term().isPresent() && committed != last) {
      requireEntry(last + 1, end.term().getAsLong());
      committed = last;
    }
    while (state.index() < last) {
      List<Entry> entries = wal.read(state.index() + 1, BATCH_BYTES);
      if (entries.isEmpty()) {
        throw new IOException(
            "this member's WAL lacks entry %d; export another member".formatted(state.index() + 1));
      }
      state.applyEntries(entries.stream().filter(entry -> entry.index() <= last).toList());
    }
    state.save(file);
    return "cluster %x at revision %d, up to Raft log entry %d%s"
        .formatted(
            log.identity().clusterId(),
            state.revision(),
            last,
            committed >= last
                ? ""
                : "; this member does not know whether the entries after %d were committed"
                    .formatted(committed));
  }

  private void requireEntries(long applied, long last) throws IOException {
    if (applied < log.snapshot().index()) {
      throw new IOException(
          "the state store is at entry %d, but the WAL starts at %d; export another member"
              .formatted(applied, log.snapshot().index() + 1));
    }
    if (applied > last) {
      throw new IOException(
          "this member's state already includes entry %d; check the index, or restore a backup to go back further"
              .formatted(applied));
    }
    if (log.lastIndex() < last) {
      throw new IOException(
          "this member's WAL ends at entry %d, so it lacks writes before entry %d; export a member that failed at that entry"
              .formatted(log.lastIndex(), last + 1));
    }
  }

  private void requireEntry(long index, long term) throws IOException {
    if (wal.read(index, 0).stream().noneMatch(entry -> entry.term() == term)) {
      throw new IOException(
          "this member's WAL has no entry %d of term %d, so it may differ from the cluster's; export a member that failed at that entry"
              .formatted(index, term));
    }
  }
}
