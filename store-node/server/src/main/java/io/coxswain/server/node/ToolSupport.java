package io.coxswain.server.node;

import com.google.common.io.Closer;
import io.coxswain.api.admin.ExportAuthResponse;
import io.coxswain.server.base.config.ApiVersion;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.config.RestoreConfig;
import io.coxswain.server.base.config.Version;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.backup.DataDirectoryExport;
import io.coxswain.server.cluster.backup.LoadedSnapshot;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.server.cluster.bootstrap.WalOwner;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.statemachine.apply.LevelEntries;
import io.coxswain.server.storage.rocks.DataDirectoryCopy;
import io.coxswain.server.storage.rocks.MemoryBudget;
import io.coxswain.server.storage.rocks.RocksStateStores;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// The server's interface to `store-node/tools`, which runs the state machine outside a member.
public final class ToolSupport {
  /// The amount by which a restore raises the revision by default.
  public static final long DEFAULT_BUMP = RestoreConfig.DEFAULT_BUMP;

  private ToolSupport() {}

  /// Prints the output of `--version` and returns true if any argument asks for it.
  public static boolean printVersionIfRequested(List<String> arguments) {
    boolean requested = arguments.contains("--version") || arguments.contains("-version");
    if (requested) {
      System.out.print(version());
    }
    return requested;
  }

  /// The output of `--version`.
  public static String version() {
    return Version.formatVersionOutput(ApiVersion.SERVER);
  }

  /// The newest data format that this build reads.
  public static int newestFormat() {
    return FeatureLevel.HIGHEST.format();
  }

  /// The number of revisions that a quorum recovery skips, if it raises the revision.
  public static long recoveryBump() {
    return LevelEntries.RECOVERY_BUMP;
  }

  /// The error code for data in a format that is too new for this build.
  public static String formatTooNewCode() {
    return FaultCode.FORMAT_TOO_NEW.name();
  }

  /// Sends log messages of level info and above to stderr, as plain text.
  public static void logToConsole() {
    LogSetup.apply(
        NodeConfig.Logging.of(NodeConfig.Logging.Level.INFO, NodeConfig.Logging.Format.CONSOLE));
  }

  /// Runs `coxswain-store restore` with these arguments and returns its output.
  public static String restore(List<String> arguments) {
    return RestoreCommand.run(restoreConfig(arguments));
  }

  /// Like [#restore(List)], but replaces the snapshot's users and roles with those that
  /// `runningAuth` supplies, if any.
  public static String restore(
      List<String> arguments, Supplier<Optional<ExportAuthResponse>> runningAuth) {
    return RestoreCommand.run(restoreConfig(arguments), runningAuth::get);
  }

  /// The number of members in the cluster that a restore with these arguments creates.
  public static int restoredMemberCount(List<String> arguments) {
    return restoreConfig(arguments).member().bootstrap().cluster().peerUrlsByName().size();
  }

  /// Returns a check that throws when the restore staged by these arguments leaves the existing
  /// member too little disk space.
  public static Runnable stagingSpaceCheck(List<String> arguments) throws IOException {
    return RestoreCommand.createSpaceCheck(restoreConfig(arguments));
  }

  private static RestoreConfig restoreConfig(List<String> arguments) {
    return RestoreConfig.read(arguments, System.getenv(), new CoxswainStore.ThisMachine());
  }

  /// Writes the data of a stopped member to `file` and returns a summary; see
  /// [DataDirectoryExport].
  ///
  /// @param copy a new directory for the working copy
  public static String exportDataDirectory(
      Path dataDir,
      Optional<Path> walDir,
      OptionalLong beforeIndex,
      OptionalLong term,
      Path copy,
      OutputStream file)
      throws IOException {
    DataDirectoryCopy.copy(dataDir, walDir, copy);
    new WalOwner(new FileDisk(copy)).requireOwnWal();
    MemoryPlan memory = ProcessWorld.memoryPlan();
    try (RocksStateStores stores =
        new RocksStateStores(copy, MemoryBudget.of(memory.rocksDbBytes()))) {
      return DataDirectoryExport.run(
          new FileDisk(copy), stores, memory, new DataDirectoryExport.End(beforeIndex, term), file);
    }
  }

  /// Loads a snapshot file into RocksDB; see [Replica.Loader].
  public static Replica loadSnapshot(Path file, Path directory) throws IOException {
    MemoryPlan memory = ProcessWorld.memoryPlan();
    new FileDisk(directory).createDirectories("");
    Closer resources = Closer.create();
    try (Disk.File source = FileDisk.openReadOnly(file)) {
      RocksStateStores stores =
          new RocksStateStores(directory, MemoryBudget.of(memory.rocksDbBytes()));
      resources.<Closeable>register(stores::close);
      StateStore store = stores.open("state");
      resources.<Closeable>register(store::close);
      return new LoadedSnapshot(source, store, memory, resources);
    } catch (IOException | RuntimeException failed) {
      resources.close();
      throw failed;
    }
  }
}
