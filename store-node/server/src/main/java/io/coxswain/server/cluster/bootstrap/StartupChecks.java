package io.coxswain.server.cluster.bootstrap;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.FileFailures;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.state.StateFaults;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.storage.wal.LogSnapshot;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/// Checks of a member's own state and disk at startup. Each failure is a [StoreFault] with a
/// remedy.
public final class StartupChecks {
  private StartupChecks() {}

  /// Fails if the member was removed from its cluster.
  public static void requireNotRemoved(AppliedMetadata applied, long memberId) {
    if (applied.members().isRemoved(memberId)) {
      throw new StoreFault(
          FaultCode.MEMBER_REMOVED,
          "This member cannot start",
          "it was removed from the cluster",
          "A removed member ID cannot be reused. To rejoin, add a new member (etcdctl"
              + " member add) and start it with an empty data directory.");
    }
  }

  /// Returns the fault for an I/O error at startup: a full or failing disk, or a corrupt file.
  public static StoreFault dataDirFault(Path dataDir, IOException failure) {
    if (failure instanceof StateStore.Damaged damage) {
      return StateFaults.corruptStoreFault(damage);
    }
    if (failure instanceof Disk.NoSpace) {
      return new StoreFault(
          FaultCode.DATA_DIR_UNUSABLE,
          "This member cannot start from " + dataDir,
          "the disk is full (%s)".formatted(failure.getMessage()),
          "No data is lost. Free disk space or grow the volume, then restart the member.",
          failure);
    }
    return new StoreFault(
        FaultCode.DATA_DIR_UNUSABLE,
        "This member cannot start from " + dataDir,
        "a file in the directory cannot be read or written (%s)"
            .formatted(FileFailures.describe(failure)),
        failure instanceof AccessDeniedException
            ? "No data is lost. Run the member as the owner of the files, or change their owner."
            : "Free disk space and inodes if they are used up, and check the mount and the disk."
                + " Only if the file is missing or corrupt, remove this member from the cluster and"
                + " add a new one with an empty data directory.",
        failure);
  }

  /// Fails if the state is so old that the WAL lacks the entries that follow it.
  ///
  /// @param walStart the snapshot after which the WAL starts
  public static void requireNoGapBeforeWal(AppliedMetadata applied, LogSnapshot walStart) {
    if (applied.index() < walStart.index()) {
      throw new StoreFault(
          FaultCode.DATA_MISSING,
          "The state store is at entry %d, before the first entry in the WAL (%d)"
              .formatted(applied.index(), walStart.index() + 1),
          DataLayout.STATE + " was deleted or replaced",
          "This member cannot rebuild the missing data. Remove it from the cluster and"
              + " add a new one with an empty data directory.");
    }
  }
}
