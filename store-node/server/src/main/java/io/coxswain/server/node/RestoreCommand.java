package io.coxswain.server.node;

import io.coxswain.server.backup.SnapshotImport;
import io.coxswain.server.bbolt.MalformedFile;
import io.coxswain.server.bootstrap.Restore;
import io.coxswain.server.config.RestoreConfig;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.memory.MemoryPlan;
import io.coxswain.server.platform.DataDirectoryLock;
import io.coxswain.server.platform.FileDisk;
import io.coxswain.server.rocks.MemoryBudget;
import io.coxswain.server.rocks.RocksStateStores;
import io.coxswain.server.world.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// `coxswain-store restore` on a real machine.
public final class RestoreCommand {
  private RestoreCommand() {}

  /// Restores, and answers what to tell the user.
  ///
  /// @throws StoreFault if it can't, with the way out
  public static String run(RestoreConfig config) {
    Path dataDir = Path.of(config.member().dataDir()).toAbsolutePath();
    MemoryPlan memory = ProcessWorld.planOfThisProcess();
    try (Disk.File source = FileDisk.openReadOnly(Path.of(config.file()));
        DataDirectoryLock _ = DataDirectoryLock.acquire(dataDir);
        RocksStateStores stores =
            new RocksStateStores(dataDir, MemoryBudget.of(memory.rocksBytes()))) {
      Restore restore =
          new Restore(
              new FileDisk(dataDir),
              stores,
              memory,
              MemberCore.configuredTiming(config.member().timing()));
      return describe(restore.run(source, config), dataDir);
    } catch (MalformedFile malformed) {
      throw refused(
          config,
          String.valueOf(malformed.getMessage()),
          "Copy the file again, or take another snapshot.");
    } catch (NoSuchFileException missing) {
      throw refused(config, "there is no file " + missing.getFile(), "Check the path.");
    } catch (IOException | UncheckedIOException failed) {
      throw refused(
          config,
          "it can't be read, or %s can't be written (%s)".formatted(dataDir, failed),
          "Check rights and free space, and run the command again.");
    }
  }

  private static String describe(Restore.Restored restored, Path dataDir) {
    SnapshotImport.Summary content = restored.content();
    return """
    Restored into %s: revision %d, keys %d, leases %d, users %d, authentication %s.
    It is member %x of the new cluster %x; every member has to show the same cluster.
    """
        .formatted(
            dataDir,
            content.revision(),
            content.keys(),
            content.leases(),
            content.users(),
            content.authEnabled() ? "on" : "off",
            restored.identity().memberId(),
            restored.identity().clusterId());
  }

  private static StoreFault refused(RestoreConfig config, String because, String remedy) {
    return new StoreFault(
        FaultCode.RESTORE_REFUSED, config.file() + " can't be restored", because, remedy);
  }
}
