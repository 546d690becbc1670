package io.coxswain.server.state;

import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.apply.AppliedMetadata;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.lane.LaneStuck;
import io.coxswain.server.lane.Mailbox;
import io.coxswain.server.wal.LogCommand;
import io.coxswain.server.wal.LogSnapshot;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates and installs snapshots. It runs on the apply lane, so that a snapshot matches the
/// applied index exactly. A complete, durable snapshot is installed in three steps:
///
/// 1. The WAL records the snapshot and drops the entries that it replaces.
/// 2. The pointer to the state directory is switched.
/// 3. The new state is opened, and consensus is notified and resumes after the snapshot's index.
///
/// A crash leaves either the old state with the old WAL, or a WAL that records the snapshot. In the
/// second case, the next start completes the installation ([StateDirectory#current(long)]).
///
/// Consensus accepts no entries until it is notified, so the member exits if a lane rejects a step.
public final class SnapshotInstaller {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstaller.class);

  private final StateDirectory home;
  private final AppliedState state;
  private final Mailbox<LogCommand> log;
  private final Mailbox<ApplierEvent> applier;
  private final RaftProgress progress;

  public SnapshotInstaller(
      StateDirectory home,
      AppliedState state,
      Mailbox<LogCommand> log,
      Mailbox<ApplierEvent> applier,
      RaftProgress progress) {
    this.home = home;
    this.state = state;
    this.log = log;
    this.applier = applier;
    this.progress = progress;
  }

  /// Copies the current state to a new directory, and completes the future with its applied
  /// metadata. Blocks.
  void copy(String directory, CompletableFuture<AppliedMetadata> made) {
    try {
      state.checkpoint(directory);
      made.complete(state.standing());
    } catch (IOException failed) {
      made.completeExceptionally(failed);
    }
  }

  /// Starts step 1. The installation continues at [ApplierEvent.InstallLogged].
  public void begin(SnapshotMeta meta) {
    LogSnapshot snapshot =
        new LogSnapshot(meta.index(), meta.term(), meta.conf().voters(), meta.conf().learners());
    LaneStuck.require(
        log.offer(new LogCommand.Install(snapshot, () -> logged(meta))), "the WAL writer");
  }

  /// Runs on the WAL writer's lane.
  private void logged(SnapshotMeta meta) {
    LaneStuck.require(applier.offerUrgent(new ApplierEvent.InstallLogged(meta)), "the applier");
  }

  /// Runs steps 2 and 3.
  public void finish(SnapshotMeta meta) {
    try {
      home.switchTo(meta.index());
      state.replace(home.directoryOf(meta.index()));
      home.deleteBefore(meta.index());
    } catch (IOException failed) {
      throw new StoreFault(
          FaultCode.STATE_WRITE_FAILED,
          "The snapshot at entry %d could not be installed".formatted(meta.index()),
          "of an I/O error: " + failed.getMessage(),
          "Free disk space or repair the disk, then restart the member. It will finish"
              + " installing the snapshot.",
          failed);
    }
    AppliedMetadata standing = state.standing();
    if (standing.index() != meta.index()) {
      throw new IllegalStateException(
          "the snapshot at entry %d holds a state at entry %d"
              .formatted(meta.index(), standing.index()));
    }
    LOG.atInfo()
        .addKeyValue("index", meta.index())
        .addKeyValue("term", meta.term())
        .log("installed a snapshot");
    progress.installed(meta);
  }
}
