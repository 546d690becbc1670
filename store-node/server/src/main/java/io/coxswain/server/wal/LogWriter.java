package io.coxswain.server.wal;

import io.coxswain.raft.Entry;
import io.coxswain.server.lane.Lane;
import io.coxswain.server.world.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The log lane: writes what waits, makes it durable with one sync (group commit) and says how far it got.
/// While one sync runs, the next batch gathers in the mailbox. One of the two lanes that may block.
public final class LogWriter implements Lane<LogCommand> {
  /// How soon a report is repeated that the consensus lane's full mailbox refused.
  private static final long REPORT_AGAIN_NANOS = 1_000_000;

  /// How long a commit index alone waits for a batch to ride along with. Without a limit, a member of an idle
  /// cluster that is killed would not know its last commits, and `--force-new-cluster` would cut them. etcd's
  /// state, which tells it as much, is written as often (`--backend-batch-interval`).
  static final long RIDE_NANOS_MAX = 100_000_000;

  private final WriteAheadLog log;
  private final Clock clock;
  private final Reports reports;
  private final SyncObserver observer;

  /// Bounded by the core, which has a few reads under way at most.
  private final ArrayDeque<LogCommand.Read> reads = new ArrayDeque<>();

  /// Bounded by those who ask.
  private final List<LogCommand.Copy> copies = new ArrayList<>();

  private boolean mustSync;
  private long writtenSequence;
  private long syncedSequence;
  private long reportedSequence;
  private long reportAtNanos = Long.MAX_VALUE;
  private long syncAtNanos = Long.MAX_VALUE;

  /// Told of every sync, on the log lane.
  @FunctionalInterface
  public interface SyncObserver {
    /// @param nanos how long writing out and syncing the batch took
    /// @param bytes length of the batch in the log
    void synced(long nanos, long bytes);
  }

  /// Takes what this lane has to say; each answers false if it can't be delivered now.
  public interface Reports {
    /// Every batch up to and including `sequence` is on disk.
    boolean persisted(long sequence);

    /// Entries up to and including `index` leave the log.
    boolean released(long index);

    /// The answer to [LogCommand.Read].
    boolean read(long from, List<Entry> entries);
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
        write.hardState().ifPresent(log::hardState);
        writtenSequence = write.sequence();
        mustSync |= write.mustSync();
      }
      case LogCommand.Read read -> reads.add(read);
      case LogCommand.Copy copy -> copies.add(copy);
      case LogCommand.Release(LogSnapshot snapshot, long catchUpEntries, long heldAfter) -> {
        note(snapshot);
        long released = Math.min(heldAfter, log.releasable(catchUpEntries));
        // Who reads the log hears of it first, so that nobody asks for what is gone. If it can't be
        // told now,
        // the next flush releases more.
        if (released > 0 && reports.released(released)) {
          log.release(released);
        }
      }
      case LogCommand.Install(LogSnapshot snapshot, Runnable onDisk) -> {
        note(snapshot);
        log.release(snapshot.index());
        onDisk.run();
      }
    }
  }

  @Override
  public void endOfTurn() {
    if (mustSync) {
      sync();
    } else if (log.hasUnsynced() && syncAtNanos == Long.MAX_VALUE) {
      syncAtNanos = clock.nanoTime() + RIDE_NANOS_MAX;
    }
    report();
    readBack();
    copies.forEach(copy -> copy.taker().accept(log.read(copy.from(), copy.bytesMax())));
    copies.clear();
  }

  @Override
  public long nextDeadlineNanos() {
    // Compared by difference, as times are; one that is not set is never the earlier.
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
    reportAtNanos = Long.MAX_VALUE; // the end of the turn reports
  }

  private void note(LogSnapshot snapshot) {
    sync();
    log.snapshot(snapshot);
    sync();
  }

  private void sync() {
    if (log.hasUnsynced()) {
      long start = clock.nanoTime();
      long bytes = log.sync();
      observer.synced(clock.nanoTime() - start, bytes);
    }
    // The commit index of these entries follows. With a deadline set, it need not wake this lane.
    syncAtNanos = mustSync ? clock.nanoTime() + RIDE_NANOS_MAX : Long.MAX_VALUE;
    mustSync = false;
    syncedSequence = writtenSequence;
  }

  private void report() {
    if (reportedSequence == syncedSequence) {
      return;
    }
    if (reports.persisted(syncedSequence)) {
      reportedSequence = syncedSequence;
    } else {
      reportAtNanos = clock.nanoTime() + REPORT_AGAIN_NANOS;
    }
  }

  /// After the sync, for which others wait.
  private void readBack() {
    while (!reads.isEmpty()) {
      LogCommand.Read next = reads.getFirst();
      if (!reports.read(next.from(), log.read(next.from(), next.bytesMax()))) {
        reportAtNanos = clock.nanoTime() + REPORT_AGAIN_NANOS;
        return;
      }
      reads.removeFirst();
    }
  }
}
