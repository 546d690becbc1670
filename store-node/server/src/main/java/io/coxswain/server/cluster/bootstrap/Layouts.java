package io.coxswain.server.cluster.bootstrap;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The rules for mount points and symbolic links inside a data directory (decision 085). A member
/// can run with them, but a rename would leave their contents behind. So an operation that renames
/// directories fails before it changes anything.
public final class Layouts {
  private static final List<String> PARTS =
      List.of(DataLayout.MEMBER, DataLayout.WAL, DataLayout.STATE);

  private Layouts() {}

  /// Checks that the directory `member` can be replaced as a whole.
  ///
  /// @param happened the start of the error message, which says what failed
  public static void requireReplaceable(Disk disk, FaultCode code, String happened)
      throws IOException {
    rejectMountOrLink(disk.attachments(DataLayout.MEMBER).stream().findFirst(), code, happened);
  }

  /// Checks that the directory `member` can be replaced, and swapped with a staged directory.
  public static void requireSwappable(Disk disk, FaultCode code, String happened)
      throws IOException {
    requireReplaceable(disk, code, happened);
    rejectMountOrLink(disk.attachments(DataLayout.STAGED).stream().findFirst(), code, happened);
    rejectMountOrLink(disk.attachmentAt(DataLayout.REPLACED), code, happened);
  }

  /// Checks that a quorum recovery can replace the WAL directory.
  static void requireWalReplaceable(Disk disk) throws IOException {
    rejectMountOrLink(
        disk.attachmentAt(DataLayout.WAL),
        FaultCode.RECOVERY_REFUSED,
        "Quorum recovery cannot replace the WAL");
  }

  static void rejectMountOrLink(Optional<Disk.Attachment> found, FaultCode code, String happened) {
    if (found.isPresent()) {
      throw new StoreFault(
          code,
          happened,
          found.get().describe() + ", and renaming it would leave its files behind",
          "Nothing was changed. %s See docs/operations.md#disks-on-hosts."
              .formatted(remedy(found.get().path())));
    }
  }

  private static String remedy(String path) {
    return switch (path) {
      case DataLayout.WAL ->
          "Give that disk a path outside of member/, and pass it as --wal-dir. etcd's segments stay"
              + " at its top; Coxswain's belong in its subdirectory wal.";
      case DataLayout.MEMBER ->
          "Move the files on that disk into a subdirectory named member, and use the disk as"
              + " --data-dir.";
      default -> "Replace it with a plain directory or file that has the same content.";
    };
  }

  /// Rejects a data directory with a missing mount, which would look like lost data or a new
  /// member. Then records which subdirectories are mounts or links, for the next start.
  ///
  /// @throws StoreFault `WAL_DIR_MISMATCH`
  public static void requireMounted(Disk disk) throws IOException {
    AtomicFile file = new AtomicFile(disk, "", "mounts");
    List<String> before = file.exists() ? file.readText().lines().toList() : List.of();
    List<String> attached = new ArrayList<>();
    for (String part : PARTS) {
      Optional<Disk.Attachment> found = disk.attachmentAt(part);
      if (found.isPresent()) {
        if (!disk.exists(part)) {
          throw missingDiskFault(found.get().describe() + " whose target does not exist", part);
        }
        attached.add(part);
      } else if (before.contains(part) && disk.exists(part) && disk.list(part).isEmpty()) {
        throw missingDiskFault(
            part + " is an empty directory, and was a mount point or a link", part);
      }
    }
    if (attached.isEmpty()) {
      file.delete();
    } else if (!attached.equals(before)) {
      file.replace(String.join("\n", attached));
    }
  }

  private static StoreFault missingDiskFault(String because, String part) {
    return new StoreFault(
        FaultCode.WAL_DIR_MISMATCH,
        "A disk of the data directory is missing",
        because,
        "Nothing was changed. Mount the disk. If you have moved its files elsewhere, delete "
            + part
            + ". If they are lost, also replace the member.");
  }
}
