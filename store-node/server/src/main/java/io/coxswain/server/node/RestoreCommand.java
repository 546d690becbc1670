package io.coxswain.server.node;

import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.config.RestoreConfig;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.FileFailures;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.platform.BackgroundThreads;
import io.coxswain.server.base.platform.DataDirectoryLock;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.platform.SystemRandomness;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.ProgressMilestones;
import io.coxswain.server.cluster.backup.SnapshotImport;
import io.coxswain.server.cluster.bootstrap.DataDirMounts;
import io.coxswain.server.cluster.bootstrap.Restore;
import io.coxswain.server.cluster.bootstrap.StagedRestore;
import io.coxswain.server.cluster.bootstrap.WalOwner;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.storage.bbolt.MalformedFile;
import io.coxswain.server.storage.rocks.MemoryBudget;
import io.coxswain.server.storage.rocks.RocksStateStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs `coxswain-store restore` on the real file system.
public final class RestoreCommand {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreCommand.class);

  private RestoreCommand() {}

  /// Restores the snapshot and returns a summary for the user.
  ///
  /// @throws StoreFault if the restore fails
  public static String run(RestoreConfig config) {
    return run(config, Restore.RunningAuth.NONE);
  }

  static String run(RestoreConfig config, Restore.RunningAuth running) {
    requireNotDirectory(config);
    Path root = Path.of(config.member().dataDir()).toAbsolutePath();
    boolean staged = !config.stage().isEmpty();
    Path dataDir = staged ? root.resolve(DataLayout.STAGED, config.stage()) : root;
    try (Disk.File source = FileDisk.openReadOnly(Path.of(config.file()))) {
      return staged
          ? describeStaged(stageRestore(source, root, dataDir, config, running))
          : describe(restoreInto(source, root, config, running), root);
    } catch (MalformedFile malformed) {
      throw restoreFault(
          config,
          String.valueOf(malformed.getMessage()),
          "Copy the file again, or use another snapshot.");
    } catch (NoSuchFileException missing) {
      throw restoreFault(
          config, "the file " + missing.getFile() + " does not exist", "Check the path.");
    } catch (IOException | UncheckedIOException failed) {
      throw restoreFault(
          config,
          "it cannot be read, or %s cannot be written (%s)"
              .formatted(dataDir, FileFailures.describe(failed)),
          "Check file permissions and free disk space, then run the command again.");
    }
  }

  private static void requireNotDirectory(RestoreConfig config) {
    Path given = Path.of(config.file());
    if (!given.toFile().isDirectory()) {
      return;
    }
    String remedy =
        Stream.of(DataLayout.ETCD_DATABASE, "snap/db", "db")
            .map(given::resolve)
            .filter(database -> database.toFile().isFile())
            .findFirst()
            .map(database ->
                "To keep every write, start a member in etcd's data directory. To restore only its database, use --from %s --skip-hash-check."
                    .formatted(database))
            .orElse(
                "Name a snapshot file. For a member's data directory use coxswain-store rebuild,"
                    + " and for a directory of backups use coxswain-store backup restore.");
    throw restoreFault(config, "it is a directory", remedy);
  }

  /// Returns a check that throws when a staged restore leaves the existing member too little disk
  /// space. It does nothing if the restore is not staged or there is no such member.
  static Runnable createSpaceCheck(RestoreConfig config) throws IOException {
    Disk disk = new FileDisk(Path.of(config.member().dataDir()));
    return !config.stage().isEmpty() && disk.exists(DataLayout.MEMBER)
        ? StagingSpace.createSpaceCheck(disk)
        : () -> {};
  }

  /// Swaps in the restore that `--take-staged` names, if there is one. The lock keeps another
  /// restore from deleting it during the swap.
  static void activateStagedRestore(Disk disk, Path dataDir, NodeConfig config) throws IOException {
    String name = config.bootstrap().stagedRestore();
    if (!name.isEmpty() && disk.exists(DataLayout.STAGED + "/" + name + "/" + DataLayout.MEMBER)) {
      if (!config.walDir().isEmpty()) {
        throw new StoreFault(
            FaultCode.RESTORE_REFUSED,
            "The member cannot start from the staged restore " + name,
            "its WAL would not be in --wal-dir",
            "Nothing was changed. Move both directories aside, and restore without --stage.");
      }
      try (DataDirectoryLock _ =
          DataDirectoryLock.acquire(dataDir.resolve(DataLayout.STAGING_LOCK))) {
        StagedRestore.swapIn(disk, name);
      }
    } else {
      StagedRestore.swapIn(disk, name);
    }
  }

  private static Restore.Restored restoreInto(
      Disk.File source, Path root, RestoreConfig config, Restore.RunningAuth running)
      throws IOException {
    try (Directories directories = Directories.open(root, config.member().walDir())) {
      return restore(source, directories.disk(), root, config, running);
    }
  }

  private static Restore.Restored stageRestore(
      Disk.File source, Path root, Path dataDir, RestoreConfig config, Restore.RunningAuth running)
      throws IOException {
    try (Cancellation cancellation = Cancellation.installShutdownHook();
        Directories directories = Directories.openForStaging(root)) {
      Disk disk = directories.disk();
      DataDirMounts.requireSwappable(
          disk, FaultCode.RESTORE_REFUSED, "The snapshot cannot be staged");
      StagedRestore.prepare(disk, config.stage());
      Restore.Restored restored;
      try {
        Disk.File guarded =
            disk.exists(DataLayout.MEMBER)
                ? StagingSpace.withSpaceCheck(source, disk, "The snapshot")
                : source;
        restored =
            restore(
                new ObservedFile(guarded, _ -> cancellation.throwIfRequested()),
                new FileDisk(dataDir),
                dataDir,
                config,
                running);
        cancellation.throwIfRequested();
      } catch (IOException | RuntimeException failed) {
        if (cancellation.isRequested()) {
          StagedRestore.discard(disk, config.stage());
        } else {
          // Delete the partly restored data to free disk space. The restore stays marked as
          // unfinished.
          StagedRestore.prepare(disk, config.stage());
        }
        throw failed;
      }
      StagedRestore.discardOthers(disk, config.stage());
      return restored;
    }
  }

  private static Restore.Restored restore(
      Disk.File source, Disk disk, Path dataDir, RestoreConfig config, Restore.RunningAuth running)
      throws IOException {
    NodeConfig member = config.member();
    MemoryPlan memory = ProcessWorld.memoryPlan();
    try (ExecutorService hasher = BackgroundThreads.newPlatformThreadExecutor("checksum");
        RocksStateStores stores =
            new RocksStateStores(dataDir, MemoryBudget.of(memory.rocksDbBytes()))) {
      Restore.Restored restored =
          new Restore(disk, stores, memory, MemberCore.configuredTiming(member.timing()))
              .run(Restore.Request.of(withProgress(source), config, hasher), running);
      new WalOwner(disk).writeOwnerFiles(new SystemRandomness());
      return restored;
    }
  }

  /// Wraps the snapshot file so that reading it logs progress. The total is twice its size, because
  /// a restore reads it once for the checksum and once for the content.
  private static Disk.File withProgress(Disk.File source) throws IOException {
    long total = 2 * source.size();
    ProgressMilestones progress = ProgressMilestones.ofBytes();
    return new ObservedFile(
        source,
        bytes -> {
          if (progress.addWork(bytes)) {
            LOG.atInfo()
                .addKeyValue("percent", Math.min(99, 100 * progress.workDone() / total))
                .log("still restoring the snapshot");
          }
        });
  }

  private static String describe(Restore.Restored restored, Path dataDir) {
    SnapshotImport.Summary content = restored.content();
    return """
    Restored into %s: revision %d, keys %d, leases %d, %s.
    It is member %x of the new cluster %x; every member must report the same cluster ID.
    """
            .formatted(
                dataDir,
                content.revision(),
                content.keys(),
                content.leases(),
                describeAuth(restored),
                restored.identity().memberId(),
                restored.identity().clusterId())
        + restored.locked().stream()
            .map("Locked user, with its previous roles: %s\n"::formatted)
            .collect(Collectors.joining());
  }

  /// Summarizes a staged restore. The text has no paths inside the pod, because the operator shows
  /// it in a StoreTask's status.
  private static String describeStaged(Restore.Restored restored) {
    SnapshotImport.Summary content = restored.content();
    return "Restored revision %d, keys %d, leases %d, %s. The new cluster ID is %x.\n"
            .formatted(
                content.revision(),
                content.keys(),
                content.leases(),
                describeAuth(restored),
                restored.identity().clusterId())
        + (restored.locked().isEmpty()
            ? ""
            : "The operator gives the users of spec.auth.users their roles back. Other users stay locked until you grant them roles. Previous roles: %s.\n"
                .formatted(String.join(", ", restored.locked())));
  }

  /// The operator parses the text for copied users: do not reword it.
  private static String describeAuth(Restore.Restored restored) {
    SnapshotImport.Summary content = restored.content();
    return restored
        .copiedAuth()
        .map(copied ->
            "users %d from the running cluster at auth revision %d, authentication %s"
                .formatted(
                    copied.getUsersCount(),
                    copied.getSummary().getRevision(),
                    copied.getSummary().getEnabled() ? "on" : "off"))
        .orElse(
            "users %d, authentication %s"
                .formatted(content.users(), content.authEnabled() ? "on" : "off"));
  }

  private static StoreFault restoreFault(RestoreConfig config, String reason, String remedy) {
    return new StoreFault(
        FaultCode.RESTORE_REFUSED, config.file() + " cannot be restored", reason, remedy);
  }
}
