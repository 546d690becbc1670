package io.coxswain.server.cluster.bootstrap;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces a member's data with restored data. A restore is slow and may fail, so it writes to a
/// staging directory. The old data stays in use until the member starts with `--take-staged`.
public final class StagedRestore {
  private static final Logger LOG = LoggerFactory.getLogger(StagedRestore.class);

  /// A staged restore is moved here before deletion. The name is invalid for `--stage`, so it
  /// cannot collide with a restore.
  private static final String DISCARDED = DataLayout.STAGED + "/.discarded";

  private StagedRestore() {}

  /// Creates an empty staging directory, and deletes unfinished restores. An earlier, finished
  /// restore is kept, because the member may have to start from it if the new restore fails.
  public static void prepare(Disk disk, String name) throws IOException {
    disk.delete(DISCARDED);
    for (String other : disk.list(DataLayout.STAGED)) {
      String stage = DataLayout.STAGED + "/" + other;
      if (other.equals(name)
          || disk.exists(stage + "/" + DataLayout.RESTORING)
          || !disk.exists(stage + "/" + DataLayout.MEMBER)) {
        discard(disk, other);
      }
    }
    disk.createDirectories(DataLayout.STAGED + "/" + name + "/" + DataLayout.RESTORING);
    disk.syncDirectory(DataLayout.STAGED);
    disk.syncDirectory("");
  }

  /// Deletes all staged restores except the named one, which supersedes them.
  public static void discardOthers(Disk disk, String name) throws IOException {
    for (String other : disk.list(DataLayout.STAGED)) {
      if (!other.equals(name)) {
        discard(disk, other);
      }
    }
  }

  /// Deletes a staged restore. It is renamed first, so that no member starts from a partly deleted
  /// one.
  public static void discard(Disk disk, String name) throws IOException {
    disk.delete(DISCARDED);
    if (disk.exists(DataLayout.STAGED + "/" + name)) {
      disk.rename(DataLayout.STAGED + "/" + name, DISCARDED);
      disk.syncDirectory(DataLayout.STAGED);
      disk.delete(DISCARDED);
    }
  }

  /// Swaps in the named restore. Does nothing if it does not exist or was already swapped in. Safe
  /// to interrupt at any point.
  public static void swapIn(Disk disk, String name) throws IOException {
    String staged = DataLayout.STAGED + "/" + name;
    String replaced = DataLayout.REPLACED + "/" + name;
    AtomicFile taken = new AtomicFile(disk, replaced, "taken");
    if (name.isEmpty() || !disk.exists(staged) || taken.exists()) {
      return;
    }
    if (disk.exists(staged + "/" + DataLayout.RESTORING)) {
      throw new StoreFault(
          FaultCode.RESTORE_UNFINISHED,
          "The member cannot start from the staged restore " + name,
          "the restore did not finish",
          "Run the restore again.");
    }
    DataDirMounts.requireSwappable(
        disk, FaultCode.RESTORE_REFUSED, "The member cannot start from the staged restore " + name);
    disk.createDirectories(replaced);
    disk.syncDirectory(DataLayout.REPLACED);
    disk.syncDirectory("");
    if (disk.exists(staged + "/" + DataLayout.MEMBER)) {
      if (disk.exists(DataLayout.MEMBER)) {
        disk.rename(DataLayout.MEMBER, replaced + "/" + DataLayout.MEMBER);
        disk.syncDirectory(replaced);
        disk.syncDirectory("");
        LOG.atWarn()
            .addKeyValue("path", replaced)
            .log("starting from a staged restore; the previous data is kept until you delete it");
      }
      disk.rename(staged + "/" + DataLayout.MEMBER, DataLayout.MEMBER);
      disk.syncDirectory("");
      disk.syncDirectory(staged);
    }
    taken.replace("");
  }
}
