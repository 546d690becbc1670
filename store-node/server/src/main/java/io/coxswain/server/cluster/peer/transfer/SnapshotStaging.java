package io.coxswain.server.cluster.peer.transfer;

import io.coxswain.api.peer.RetainedFile;
import io.coxswain.api.peer.SnapshotFile;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The directory in which snapshots arrive. It retains the files of an interrupted transfer for the next one, also across a restart.
///
/// A retained file may be torn, damaged or another leader's. It is reused only if the sender confirms the digest of its content.
/// Not thread-safe, and no transfer may be writing during a call.
public final class SnapshotStaging {
  /// The total file size in one page of the listing of retained files. It bounds the time that each
  /// side needs to hash the files of a page.
  private static final long PAGE_BYTES = 64L << 20;

  private static final int PAGE_FILES = 1000;

  private final Disk disk;
  private final String root;

  /// The files that were listed since the last transfer began, by name.
  private final Map<String, FilePrefix> listed = new HashMap<>();

  private long transfers;

  /// A directory that is ready for a transfer.
  ///
  /// @param reused the files kept from an earlier transfer, by name; the directory has no others
  record Prepared(String directory, Map<String, FilePrefix> reused) {}

  public SnapshotStaging(Disk disk, String root) {
    this.disk = disk;
    this.root = root;
  }

  /// Reads the next page of retained files. If one is unreadable, all are deleted.
  public List<RetainedFile> listRetainedFilesAfter(String after) throws IOException {
    List<String> directories = disk.list(root);
    try {
      return directories.isEmpty()
          ? List.of()
          : listPage(root + "/" + directories.getLast(), after);
    } catch (IOException unreadable) {
      clear();
      throw unreadable;
    }
  }

  private List<RetainedFile> listPage(String directory, String after) throws IOException {
    List<RetainedFile> page = new ArrayList<>();
    long bytes = 0;
    for (String name : disk.list(directory)) {
      if (name.compareTo(after) > 0 && bytes < PAGE_BYTES && page.size() < PAGE_FILES) {
        try (Disk.File file = disk.open(directory + "/" + name)) {
          FilePrefix prefix = FilePrefix.read(file, file.size());
          listed.put(name, prefix);
          bytes += prefix.bytes();
          page.add(
              RetainedFile.newBuilder()
                  .setName(name)
                  .setBytes(prefix.bytes())
                  .setSha256(prefix.sha256())
                  .build());
        }
      }
    }
    return page;
  }

  /// Creates the directory for a transfer, moves the reused files into it, and deletes all others.
  ///
  /// @throws IOException if the sender relies on a file that is not retained
  Prepared prepare(List<SnapshotFile> files) throws IOException {
    Map<String, FilePrefix> reused = new HashMap<>();
    for (SnapshotFile file : files) {
      if (!file.getRetainedSha256().isEmpty()) {
        FilePrefix prefix = listed.get(file.getName());
        if (prefix == null
            || !prefix.sha256().equals(file.getRetainedSha256())
            || prefix.bytes() > file.getBytes()) {
          throw new IOException(
              "the transfer cannot resume because the retained part of %s has changed"
                  .formatted(file.getName()));
        }
        reused.put(file.getName(), prefix);
      }
    }
    listed.clear();
    List<String> earlier = disk.list(root);
    String directory;
    do {
      directory = "%s/%016x".formatted(root, transfers++);
    } while (disk.exists(directory));
    if (reused.isEmpty()) {
      disk.createDirectories(directory);
    } else {
      disk.rename(root + "/" + earlier.getLast(), directory);
    }
    for (String name : disk.list(directory)) {
      if (!reused.containsKey(name)) {
        disk.delete(directory + "/" + name);
      }
    }
    for (String name : earlier) {
      disk.delete(root + "/" + name);
    }
    return new Prepared(directory, reused);
  }

  /// Makes the changes of [#prepare] durable. The transfer's directory later becomes the state
  /// directory, so a crash must not undo its rename.
  void sync() throws IOException {
    disk.syncDirectory(root);
  }

  /// Deletes all retained files.
  public void clear() {
    listed.clear();
    try {
      disk.delete(root);
    } catch (IOException _) {
      // A failed deletion is harmless, because the next transfer deletes the files.
    }
  }
}
