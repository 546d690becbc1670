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
/// can run with them, but renaming a directory would not move the data behind them. An operation
/// that renames directories therefore checks for them first, and fails without changing anything.
public final class DataDirMounts {
  private static final List<String> PARTS =
      List.of(DataLayout.MEMBER, DataLayout.WAL, DataLayout.STATE);

  private DataDirMounts() {}

  /// Checks that the directory `member` can be replaced as a whole.
  ///
  /// @param errorSummary the start of the error message, which says what failed
  public static void requireReplaceable(Disk disk, FaultCode code, String errorSummary)
      throws IOException {
    rejectMountOrLink(
        disk.listMountsAndLinks(DataLayout.MEMBER).stream().findFirst(), code, errorSummary);
  }

  /// Checks that the directory `member` can be replaced, and swapped with a staged directory.
  public static void requireSwappable(Disk disk, FaultCode code, String errorSummary)
      throws IOException {
    requireReplaceable(disk, code, errorSummary);
    rejectMountOrLink(
        disk.listMountsAndLinks(DataLayout.STAGED).stream().findFirst(), code, errorSummary);
    rejectMountOrLink(disk.mountOrLinkAt(DataLayout.REPLACED), code, errorSummary);
  }

  /// Checks that a quorum recovery can replace the WAL directory.
  static void requireWalReplaceable(Disk disk) throws IOException {
    rejectMountOrLink(
        disk.mountOrLinkAt(DataLayout.WAL),
        FaultCode.RECOVERY_REFUSED,
        "Quorum recovery cannot replace the WAL");
  }

  static void rejectMountOrLink(
      Optional<Disk.Attachment> found, FaultCode code, String errorSummary) {
    if (found.isPresent()) {
      throw new StoreFault(
          code,
          errorSummary,
          found.get().describe() + ", and renaming it would leave its files behind",
          "Nothing was changed. %s See docs/operations.md#disks-on-hosts."
              .formatted(remedyForMount(found.get().path())));
    }
  }

  private static String remedyForMount(String path) {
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
      Optional<Disk.Attachment> found = disk.mountOrLinkAt(part);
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
