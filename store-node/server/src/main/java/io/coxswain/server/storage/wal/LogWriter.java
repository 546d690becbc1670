package io.coxswain.server.storage.wal;

import io.coxswain.raft.Entry;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.world.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The WAL writer lane. It appends all queued writes, makes them durable with one fsync (group
/// commit) and reports its progress. The next batch accumulates in the mailbox during the fsync.
/// This lane is allowed to block on I/O.
public final class LogWriter implements Lane<LogCommand> {
  /// The delay before a report is retried when the consensus lane's mailbox is full.
  private static final long REPORT_RETRY_NANOS = 1_000_000;

  /// How long a new commit index may wait to share the fsync of a later batch. Without this limit,
  /// a killed member of an idle cluster would forget its last commits, and `--force-new-cluster`
  /// would discard them. etcd commits its applied index to its backend at the same interval
  /// (`--backend-batch-interval`).
  static final long SYNC_DELAY_NANOS_MAX = 100_000_000;

  private final WriteAheadLog log;
  private final Clock clock;
  private final Reports reports;
  private final SyncObserver observer;

  /// Pending reads. The queue is bounded because the Raft core issues only a few at a time.
  private final ArrayDeque<LogCommand.Read> reads = new ArrayDeque<>();

  /// Pending reads for backups. The callers limit their number.
  private final List<LogCommand.Copy> copies = new ArrayList<>();

  private boolean mustSync;
  private long writtenSequence;
  private long syncedSequence;
  private long reportedSequence;
  private long reportAtNanos = Long.MAX_VALUE;
  private long syncAtNanos = Long.MAX_VALUE;

  /// Observes every fsync, on the WAL writer lane.
  @FunctionalInterface
  public interface SyncObserver {
    /// @param nanos the time taken to write and fsync the batch
    /// @param bytes the size of the batch in the WAL
    void onSync(long nanos, long bytes);
  }

  /// Receives the WAL writer's reports. Each method returns false if it cannot accept one yet.
  public interface Reports {
    /// Reports that every write up to and including `sequence` is durable.
    boolean reportPersisted(long sequence);

    /// Reports that the entries up to and including `index` are about to be deleted.
    boolean reportReleased(long index);

    /// Delivers the result of a [LogCommand.Read].
    boolean deliverEntries(long from, List<Entry> entries);
  }

  public LogWriter(WriteAheadLog log, Clock clock, Reports reports, SyncObserver observer) {
    this.log = log;
    this.clock = clock;
    this.reports = reports;
    this.observer = observer;
  }

  @Override
  public void on(LogCommand command) {
    switch (command) {
      case LogCommand.Write write -> {
        log.append(write.entries());
        write.hardState().ifPresent(log::setHardState);
        writtenSequence = write.sequence();
        mustSync |= write.mustSync();
      }
      case LogCommand.Read read -> reads.add(read);
      case LogCommand.Copy copy -> copies.add(copy);
      case LogCommand.Release(LogSnapshot snapshot, long catchUpEntries, long heldAfter) -> {
        writeSnapshotRecord(snapshot);
        long released = Math.min(heldAfter, log.releasableIndex(catchUpEntries));
        // Tell the Raft core before deleting the entries, so that it does not request them. If its
        // mailbox rejects the report, the entries are deleted after the next flush instead.
        if (released > 0 && reports.reportReleased(released)) {
          log.release(released);
        }
      }
      case LogCommand.Install(LogSnapshot snapshot, Runnable onDisk) -> {
        writeSnapshotRecord(snapshot);
        log.release(snapshot.index());
        onDisk.run();
      }
    }
  }

  @Override
  public void endOfTurn() {
    if (mustSync) {
      sync();
    } else if (log.hasUnsyncedWrites() && syncAtNanos == Long.MAX_VALUE) {
      syncAtNanos = clock.nanoTime() + SYNC_DELAY_NANOS_MAX;
    }
    reportSyncedSequence();
    serveReads();
    copies.forEach(copy -> copy.consumer().accept(log.read(copy.from(), copy.bytesMax())));
    copies.clear();
  }

  @Override
  public long nextDeadlineNanos() {
    // Monotonic times are compared by subtraction. Long.MAX_VALUE means that no deadline is set.
    boolean reportFirst =
        syncAtNanos == Long.MAX_VALUE
            || (reportAtNanos != Long.MAX_VALUE && reportAtNanos - syncAtNanos < 0);
    return reportFirst ? reportAtNanos : syncAtNanos;
  }

  @Override
  public void onDeadline() {
    long now = clock.nanoTime();
    if (syncAtNanos != Long.MAX_VALUE && now - syncAtNanos >= 0) {
      sync();
    }
    reportAtNanos = Long.MAX_VALUE; // endOfTurn() retries the report
  }

  private void writeSnapshotRecord(LogSnapshot snapshot) {
    sync();
    log.appendSnapshot(snapshot);
    sync();
  }

  private void sync() {
    if (log.hasUnsyncedWrites()) {
      long start = clock.nanoTime();
      long bytes = log.sync();
      observer.onSync(clock.nanoTime() - start, bytes);
    }
    // Raft will soon write a new commit index for the entries that were just synced. Schedule that
    // write's fsync now, so that the write need not wake the WAL writer to schedule it.
    syncAtNanos = mustSync ? clock.nanoTime() + SYNC_DELAY_NANOS_MAX : Long.MAX_VALUE;
    mustSync = false;
    syncedSequence = writtenSequence;
  }

  private void reportSyncedSequence() {
    if (reportedSequence == syncedSequence) {
      return;
    }
    if (reports.reportPersisted(syncedSequence)) {
      reportedSequence = syncedSequence;
    } else {
      reportAtNanos = clock.nanoTime() + REPORT_RETRY_NANOS;
    }
  }

  /// Serves the pending reads. It runs after the fsync, so that reads do not delay commits.
  private void serveReads() {
    while (!reads.isEmpty()) {
      LogCommand.Read next = reads.getFirst();
      if (!reports.deliverEntries(next.from(), log.read(next.from(), next.bytesMax()))) {
        reportAtNanos = clock.nanoTime() + REPORT_RETRY_NANOS;
        return;
      }
      reads.removeFirst();
    }
  }
}
