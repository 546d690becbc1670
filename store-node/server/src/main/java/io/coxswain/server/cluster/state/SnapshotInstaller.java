package io.coxswain.server.cluster.state;

import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.lane.LaneStuck;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.storage.wal.LogCommand;
import io.coxswain.server.storage.wal.LogSnapshot;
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
/// second case, the next start completes the installation ([StateDirectory#recoverCurrent(long)]).
///
/// Consensus accepts no entries until step 3. If a lane's mailbox rejects a step, the installation
/// could never finish, so the member exits.
public final class SnapshotInstaller {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstaller.class);

  private final StateDirectory stateDirectory;
  private final AppliedState state;
  private final Mailbox<LogCommand> log;
  private final Mailbox<ApplierEvent> applier;
  private final RaftProgress progress;

  public SnapshotInstaller(
      StateDirectory stateDirectory,
      AppliedState state,
      Mailbox<LogCommand> log,
      Mailbox<ApplierEvent> applier,
      RaftProgress progress) {
    this.stateDirectory = stateDirectory;
    this.state = state;
    this.log = log;
    this.applier = applier;
    this.progress = progress;
  }

  /// Copies the current state to a new directory, and completes the future with its applied
  /// metadata. Blocks.
  void checkpoint(String directory, CompletableFuture<AppliedMetadata> result) {
    try {
      state.checkpoint(directory);
      result.complete(state.appliedMetadata());
    } catch (IOException failed) {
      result.completeExceptionally(failed);
    }
  }

  /// Asks the WAL writer to record the snapshot (step 1). The installation continues at
  /// [ApplierEvent.InstallLogged].
  public void begin(SnapshotMeta meta) {
    LogSnapshot snapshot =
        new LogSnapshot(meta.index(), meta.term(), meta.conf().voters(), meta.conf().learners());
    LaneStuck.requireAccepted(
        log.offer(new LogCommand.Install(snapshot, () -> onRecordedInWal(meta))), "the WAL writer");
  }

  /// Tells the applier that the WAL has recorded the snapshot. Runs on the WAL writer's lane.
  private void onRecordedInWal(SnapshotMeta meta) {
    LaneStuck.requireAccepted(
        applier.offerUrgent(new ApplierEvent.InstallLogged(meta)), "the applier");
  }

  /// Switches to the snapshot's directory, opens it and notifies consensus (steps 2 and 3).
  public void finish(SnapshotMeta meta) {
    try {
      stateDirectory.switchTo(meta.index());
      state.replace(stateDirectory.directoryOf(meta.index()));
      stateDirectory.deleteSnapshotsBefore(meta.index());
    } catch (IOException failed) {
      throw new StoreFault(
          FaultCode.STATE_WRITE_FAILED,
          "The snapshot at entry %d could not be installed".formatted(meta.index()),
          "of an I/O error: " + failed.getMessage(),
          "Free disk space or repair the disk, then restart the member. It will finish"
              + " installing the snapshot.",
          failed);
    }
    AppliedMetadata metadata = state.appliedMetadata();
    if (metadata.index() != meta.index()) {
      throw new IllegalStateException(
          "the snapshot at entry %d holds a state at entry %d"
              .formatted(meta.index(), metadata.index()));
    }
    LOG.atInfo()
        .addKeyValue("index", meta.index())
        .addKeyValue("term", meta.term())
        .log("installed a snapshot");
    progress.reportSnapshotInstalled(meta);
  }
}
