package io.coxswain.server.cluster.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.disk.SplitDisk;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.Randomness;
import io.coxswain.server.cluster.state.StateDirectory;
import java.io.IOException;
import java.util.List;

/// Checks that a data directory and its `--wal-dir` belong together. Either may have been
/// unmounted, emptied or swapped. The member must then neither start a new WAL for the old state,
/// nor apply a WAL to another member's state.
///
/// Both directories hold a file `pairing` with the same text: a random ID and the WAL's path. The
/// data directory's copy is written first.
public final class WalDirectory {
  private static final String PAIRING = "pairing";

  private WalDirectory() {}

  /// Checks a member that has no `--wal-dir`.
  ///
  /// @throws StoreFault `WAL_DIR_MISMATCH` if its WAL is in a separate directory
  public static void requireNoSeparateWal(Disk data) throws IOException {
    if (!data.exists(DataLayout.WAL)) {
      failIfWalIsElsewhere(data);
    }
  }

  /// Pairs the two directories and returns them as one disk. It accepts a WAL that was moved to
  /// `log` manually.
  ///
  /// @param path the path of `log`, for messages
  /// @throws StoreFault `WAL_DIR_MISMATCH` if they do not belong together; nothing is changed then
  public static Disk pairWithDataDir(Disk data, Disk log, String path, Randomness randomness)
      throws IOException {
    if (data.exists(DataLayout.WAL)) {
      throw mismatchFault(
          "the data directory already contains a WAL",
          "To keep the WAL in %s, move %s into that directory. Otherwise, remove --wal-dir."
              .formatted(path, DataLayout.WAL));
    }
    if (log.list("").stream().anyMatch(name -> name.endsWith(".wal"))) {
      throw mismatchFault(
          path + " contains WAL segments in etcd's layout",
          "To take over from etcd, set --data-dir to etcd's data directory. Otherwise, set"
              + " --wal-dir to an empty directory.");
    }
    Disk both = new SplitDisk(data, log);
    if (both.exists(DataLayout.WAL) || both.exists(DataLayout.WAL_RECOVERED)) {
      refuseForeignLog(data, log, path);
    } else {
      failIfWalIsElsewhere(data);
    }
    if (!readPairing(data).endsWith(" " + path) || !readPairing(data).equals(readPairing(log))) {
      byte[] text = "%016x %s".formatted(randomness.nextLong(), path).getBytes(UTF_8);
      pairingFile(log).delete();
      for (Disk each : List.of(data, log)) {
        pairingFile(each).replace(text);
      }
    }
    return both;
  }

  /// Deletes the pairing file of a `--wal-dir`.
  static void deletePairingFile(Disk log) throws IOException {
    pairingFile(log).delete();
  }

  private static void refuseForeignLog(Disk data, Disk log, String path) throws IOException {
    boolean pairedElsewhere =
        !readPairing(log).isEmpty() && !readPairing(log).equals(readPairing(data));
    if (pairedElsewhere || !data.exists(DataLayout.MEMBER)) {
      throw mismatchFault(
          "the WAL in %s belongs to another data directory".formatted(path),
          "Check --data-dir, --wal-dir and their mounts. If that data directory is"
              + " permanently lost, empty --wal-dir too.");
    }
  }

  private static void failIfWalIsElsewhere(Disk data) throws IOException {
    if (new StateDirectory(data).exists()
        && !data.exists(DataLayout.RESTORING)
        && !data.exists(DataLayout.WAL_RECOVERED)
        && !readPairing(data).isEmpty()) {
      throw mismatchFault(
          "the WAL is missing; its last location was "
              + readPairing(data).replaceFirst("\\S+ ", ""),
          "Set --wal-dir to that directory and check that it is mounted. If the WAL is"
              + " lost, remove this member from the cluster and add a new one with empty"
              + " directories.");
    }
  }

  /// Returns the text of the pairing file, or an empty string if it does not exist.
  private static String readPairing(Disk disk) throws IOException {
    return pairingFile(disk).exists() ? new String(pairingFile(disk).read(), UTF_8) : "";
  }

  private static AtomicFile pairingFile(Disk disk) {
    return new AtomicFile(disk, "", PAIRING);
  }

  private static StoreFault mismatchFault(String because, String remedy) {
    return new StoreFault(
        FaultCode.WAL_DIR_MISMATCH,
        "The data directory and the WAL directory do not match",
        because,
        "Nothing was changed. " + remedy);
  }
}
