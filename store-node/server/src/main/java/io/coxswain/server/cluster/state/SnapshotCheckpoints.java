package io.coxswain.server.cluster.state;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates and deletes the checkpoints of the state store that are sent as snapshots. Thread-safe.
///
/// The checkpoint of an interrupted transfer is kept for a while. Under writes, RocksDB soon
/// rewrites its files, so a new checkpoint would share nothing with what the receiver already has.
public final class SnapshotCheckpoints {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotCheckpoints.class);

  private final Disk disk;
  private final Mailbox<ApplierEvent> applier;
  private final Mailbox<StateFlusher.Task> flusher;
  private final AtomicLong created = new AtomicLong();
  private final Map<Long, Kept> keptByMember = new ConcurrentHashMap<>();

  record Checkpoint(String directory, AppliedMetadata metadata) {}

  private record Kept(Checkpoint checkpoint, long untilNanos) {}

  /// Deletes the checkpoints that an earlier process left behind.
  public SnapshotCheckpoints(
      Disk disk, Mailbox<ApplierEvent> applier, Mailbox<StateFlusher.Task> flusher)
      throws IOException {
    this.disk = disk;
    this.applier = applier;
    this.flusher = flusher;
    disk.delete(DataLayout.OUTGOING);
    disk.createDirectories(DataLayout.OUTGOING);
  }

  /// Returns the checkpoint that was kept for `member` if it has reached `minimumIndex`, and
  /// otherwise a new one. The caller must pass it to [#keep] or [#delete]. Does not block.
  CompletableFuture<Checkpoint> acquire(long member, long minimumIndex) {
    Kept kept = keptByMember.get(member);
    if (kept != null
        && kept.checkpoint().metadata().index() >= minimumIndex
        && keptByMember.remove(member, kept)) {
      return CompletableFuture.completedFuture(kept.checkpoint());
    }
    return create();
  }

  private CompletableFuture<Checkpoint> create() {
    String directory = "%s/%016x".formatted(DataLayout.OUTGOING, created.incrementAndGet());
    CompletableFuture<AppliedMetadata> written = new CompletableFuture<>();
    if (!applier.offer(new ApplierEvent.Checkpoint(directory, written))) {
      return CompletableFuture.failedFuture(new IOException("the applier is not accepting work"));
    }
    return written
        .whenComplete((_, failure) -> {
          if (failure != null) {
            deleteDirectory(directory);
          }
        })
        .thenApply(metadata -> new Checkpoint(directory, metadata));
  }

  /// Keeps a checkpoint for the next transfer to `member`, and deletes it if none has started by
  /// `untilNanos`.
  void keep(long member, Checkpoint checkpoint, long untilNanos) {
    Kept kept = new Kept(checkpoint, untilNanos);
    Kept outdated = keptByMember.put(member, kept);
    if (outdated != null) {
      delete(outdated.checkpoint());
    }
    Runnable expire =
        () -> {
          if (keptByMember.remove(member, kept)) {
            delete(checkpoint);
          }
        };
    if (!flusher.offer(new StateFlusher.Task.RunAt(untilNanos, expire))) {
      expire.run();
    }
  }

  void delete(Checkpoint checkpoint) {
    deleteDirectory(checkpoint.directory());
  }

  private void deleteDirectory(String directory) {
    try {
      disk.delete(directory);
    } catch (IOException leftForTheNextStart) {
      LOG.atWarn()
          .addKeyValue("path", directory)
          .addKeyValue("reason", leftForTheNextStart.toString())
          .log("a checkpoint could not be deleted");
    }
  }
}
