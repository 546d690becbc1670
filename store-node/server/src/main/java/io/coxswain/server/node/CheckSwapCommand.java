package io.coxswain.server.node;

import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.FileFailures;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.cluster.backup.SnapshotImport;
import java.io.IOException;
import java.nio.file.Path;

/// Runs `coxswain-store check-swap`, which tells whether a member could replace a running etcd.
final class CheckSwapCommand {
  /// How often the check is attempted. A running etcd can compact its history or delete a WAL
  /// segment during a read, which looks like corruption.
  private static final int ATTEMPTS = 3;

  private CheckSwapCommand() {}

  /// Returns a summary for the user.
  ///
  /// @throws StoreFault if the swap would fail
  static String run(NodeConfig config) {
    Path dataDir = Path.of(config.dataDir()).toAbsolutePath();
    requireWritable(dataDir);
    requireWritable(dataDir.resolve(DataLayout.MEMBER));
    if (!config.walDir().isEmpty()) {
      requireWritable(Path.of(config.walDir()));
    }
    try {
      SnapshotImport.Summary content = dryRunWithRetries(dataDir, config);
      return """
      A swap would work in %s: revision %d, keys %d, leases %d, users %d, authentication %s.
      Nothing was changed. Run this check on every member.
      """
          .formatted(
              dataDir,
              content.revision(),
              content.keys(),
              content.leases(),
              content.users(),
              content.authEnabled() ? "on" : "off");
    } catch (IOException failed) {
      throw accessFault(
          dataDir, "a file cannot be used (%s)".formatted(FileFailures.describe(failed)));
    }
  }

  private static SnapshotImport.Summary dryRunWithRetries(Path dataDir, NodeConfig config)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return EtcdStart.dryRun(dataDir, config);
      } catch (IOException | StoreFault failed) {
        if (attempt == ATTEMPTS) {
          throw failed;
        }
      }
    }
  }

  private static void requireWritable(Path directory) {
    if (directory.toFile().exists() && !directory.toFile().canWrite()) {
      throw accessFault(directory, "this user cannot write to it");
    }
  }

  private static StoreFault accessFault(Path directory, String because) {
    return new StoreFault(
        FaultCode.DATA_DIR_UNUSABLE,
        "A swap would fail in " + directory,
        because,
        "Run the check and the member as the owner of etcd's files, with the same mounts.");
  }
}
