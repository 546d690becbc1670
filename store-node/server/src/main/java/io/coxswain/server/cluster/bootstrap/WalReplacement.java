package io.coxswain.server.cluster.bootstrap;

import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.storage.wal.LogIdentity;
import io.coxswain.server.storage.wal.RecoveredLog;
import io.coxswain.server.storage.wal.WriteAheadLog;
import java.io.IOException;
import java.util.List;

/// Replaces a member's WAL with a copy that has another identity. Every segment contains the
/// cluster ID, so changing that ID requires a new WAL:
///
/// 1. The new WAL is written under a name that startup ignores.
/// 2. It is renamed to [DataLayout#WAL_RECOVERED]. From then on, any start completes the
/// replacement.
/// 3. The old WAL is renamed to [DataLayout#WAL_BEFORE_RECOVERY], where it is kept.
/// 4. The new WAL is renamed to [DataLayout#WAL].
///
/// Each rename is durable before the next step.
final class WalReplacement {
  /// The size of the batches in which entries are copied.
  private static final int BATCH_BYTES = 1 << 20;

  private final Disk disk;

  WalReplacement(Disk disk) {
    this.disk = disk;
  }

  /// Replaces the WAL by running all four steps in the class comment.
  ///
  /// @param old the open WAL to replace
  /// @param base its contents when it was opened; the new WAL starts at the same snapshot
  /// @param extraEntries entries to append after the copied ones
  void replace(
      WriteAheadLog old,
      RecoveredLog base,
      LogIdentity identity,
      List<Entry> extraEntries,
      HardState hardState)
      throws IOException {
    disk.delete(DataLayout.WAL_RECOVERING);
    WriteAheadLog log = WriteAheadLog.create(disk, DataLayout.WAL_RECOVERING, identity);
    if (base.snapshot().index() > 0) {
      log.appendSnapshot(base.snapshot());
      log.sync();
    }
    for (long from = base.snapshot().index() + 1; from <= base.lastIndex(); ) {
      List<Entry> batch = old.read(from, BATCH_BYTES);
      log.append(batch);
      log.sync();
      from += batch.size();
    }
    log.append(extraEntries);
    log.setHardState(hardState);
    log.sync();
    log.close();
    rename(DataLayout.WAL_RECOVERING, DataLayout.WAL_RECOVERED);
    finish();
  }

  /// Moves a completely written new WAL into place (steps 3 and 4). Does nothing if there is none.
  void finish() throws IOException {
    if (!disk.exists(DataLayout.WAL_RECOVERED)) {
      return;
    }
    if (disk.exists(DataLayout.WAL)) {
      disk.delete(DataLayout.WAL_BEFORE_RECOVERY);
      rename(DataLayout.WAL, DataLayout.WAL_BEFORE_RECOVERY);
    }
    rename(DataLayout.WAL_RECOVERED, DataLayout.WAL);
  }

  private void rename(String from, String to) throws IOException {
    disk.rename(from, to);
    disk.syncDirectory(DataLayout.MEMBER);
  }
}
