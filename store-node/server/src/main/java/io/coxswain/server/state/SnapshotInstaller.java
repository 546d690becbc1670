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

/// Copies the state for others, and puts a copy that has arrived, complete and on disk, in its place. On the
/// apply lane, so that a copy stands exactly where the state does. A crash while it is replaced leaves either
/// the old state with the old log, or a log that names the snapshot, which the next start finishes
/// ([StateDirectory#current(long)]):
///
/// 1. the log notes the snapshot and forgets what it replaces;
/// 2. the pointer to the state directory is switched;
/// 3. the state is opened from there; consensus is told, and goes on applying after it.
///
/// Until consensus is told, it takes no entries: a lane that can't take its part ends the member.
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

  /// Copies the state, as it stands, into a new directory and says where it stands. Blocks.
  void copy(String directory, CompletableFuture<AppliedMetadata> made) {
    try {
      state.checkpoint(directory);
      made.complete(state.standing());
    } catch (IOException failed) {
      made.completeExceptionally(failed);
    }
  }

  /// Step 1; goes on with [ApplierEvent.InstallLogged].
  public void begin(SnapshotMeta meta) {
    LogSnapshot snapshot =
        new LogSnapshot(meta.index(), meta.term(), meta.conf().voters(), meta.conf().learners());
    LaneStuck.require(
        log.offer(new LogCommand.Install(snapshot, () -> logged(meta))), "the WAL writer");
  }

  /// On the log's lane.
  private void logged(SnapshotMeta meta) {
    LaneStuck.require(applier.offerUrgent(new ApplierEvent.InstallLogged(meta)), "the applier");
  }

  /// Steps 2 and 3.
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
