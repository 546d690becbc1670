package io.coxswain.server.node;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.platform.DataDirectoryLock;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.platform.SystemRandomness;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.cluster.bootstrap.DataDirMounts;
import io.coxswain.server.cluster.bootstrap.WalDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A member's data directory and its `--wal-dir`, locked by this process. Keep a reference, because
/// garbage collection releases the locks.
///
/// @param disk a single view of both directories
record Directories(Disk disk, List<DataDirectoryLock> locks) implements Closeable {

  /// Locks the directories, and creates them if they are missing.
  ///
  /// @param walDir the WAL directory, or empty if the WAL is in the data directory
  static Directories open(Path dataDir, String walDir) throws IOException {
    List<DataDirectoryLock> locks = new ArrayList<>(List.of(DataDirectoryLock.acquire(dataDir)));
    Directories data = new Directories(new FileDisk(dataDir), locks);
    try {
      DataDirMounts.requireMounted(data.disk);
      if (walDir.isEmpty()) {
        WalDirectory.requireNoSeparateWal(data.disk);
        return data;
      }
      Path log = Path.of(walDir).toAbsolutePath().normalize();
      locks.add(DataDirectoryLock.acquire(log));
      return new Directories(
          WalDirectory.pairWithDataDir(
              data.disk, new FileDisk(log), log.toString(), new SystemRandomness()),
          locks);
    } catch (IOException | RuntimeException refused) {
      data.close();
      throw refused;
    }
  }

  /// Locks only the staged restores of a data directory, so that a member can keep running in it.
  static Directories openForStaging(Path dataDir) throws IOException {
    Directories data =
        new Directories(
            new FileDisk(dataDir),
            List.of(DataDirectoryLock.acquire(dataDir.resolve(DataLayout.STAGING_LOCK))));
    try {
      WalDirectory.requireNoSeparateWal(data.disk);
      return data;
    } catch (IOException | RuntimeException refused) {
      data.close();
      throw refused;
    }
  }

  @Override
  public void close() throws IOException {
    for (DataDirectoryLock lock : locks) {
      lock.close();
    }
  }
}
