package io.coxswain.server.node;

import io.coxswain.server.bbolt.MalformedFile;
import io.coxswain.server.bootstrap.EtcdutlDirectory;
import io.coxswain.server.config.NodeConfig;
import io.coxswain.server.disk.DataLayout;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.platform.DataDirectoryLock;
import io.coxswain.server.platform.FileDisk;
import io.coxswain.server.world.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Lets a member start from the output of `etcdutl snapshot restore`.
final class EtcdutlStart {
  private EtcdutlStart() {}

  /// Does nothing in any other directory.
  static void convertIfNeeded(Disk disk, Path dataDir, NodeConfig config) throws IOException {
    EtcdutlDirectory.finishSwap(disk);
    Optional<EtcdutlDirectory> found = EtcdutlDirectory.find(disk);
    if (found.isEmpty()) {
      return;
    }
    // etcd locks its WAL segments, and may be running here while it waits for a quorum.
    try (DataDirectoryLock _ =
        DataDirectoryLock.acquireFile(dataDir, DataLayout.FIRST_WAL_SEGMENT)) {
      found
          .get()
          .convert((directory, request) -> {
            Path staged = dataDir.resolve(directory);
            var _ = RestoreCommand.restore(new FileDisk(staged), staged, config, request);
          });
    } catch (MalformedFile malformed) {
      throw new StoreFault(
          FaultCode.RESTORE_REFUSED,
          "The database that etcdutl has restored into %s cannot be read".formatted(dataDir),
          String.valueOf(malformed.getMessage()),
          "Nothing was changed. Restore the snapshot again.",
          malformed);
    }
  }
}
