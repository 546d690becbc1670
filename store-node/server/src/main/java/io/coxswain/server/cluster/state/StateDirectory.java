package io.coxswain.server.cluster.state;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks which state directory is current. The file `CURRENT` names it, and replacing that file
/// atomically switches to an installed snapshot. Other directories found at startup are leftovers
/// of a crash.
public final class StateDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(StateDirectory.class);
  private static final String FIRST = "0000000000000000";

  /// A temporary directory for a snapshot that is being copied or deleted. It is named after an
  /// index that no snapshot has, so startup always deletes it.
  private static final String WITHDRAWN = DataLayout.STATE + "/ffffffffffffffff";

  private static final int COPY_BYTES = 256 << 10;

  private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}");

  private final Disk disk;
  private final AtomicFile pointer;

  public StateDirectory(Disk disk) {
    this.disk = disk;
    this.pointer = new AtomicFile(disk, DataLayout.STATE, "CURRENT");
  }

  /// Whether a state directory was created from a snapshot that another member has sent.
  public static boolean isFromSnapshot(String directory) {
    return !directory.equals(DataLayout.STATE + "/" + FIRST);
  }

  /// Whether a state directory has ever been made current.
  public boolean exists() throws IOException {
    return pointer.exists();
  }

  /// Returns the current state directory and deletes all others. If there is none, it chooses a
  /// name, and opening the store creates the directory. It also completes an installation that
  /// crashed after the WAL recorded the snapshot.
  ///
  /// @param walSnapshotIndex the index of the snapshot after which the WAL continues
  public String recoverCurrent(long walSnapshotIndex) throws IOException {
    disk.createDirectories(DataLayout.STATE);
    // Without this fsync, a crash after WAL truncation could lose the state.
    disk.syncDirectory(DataLayout.MEMBER);
    if (walSnapshotIndex > 0 && disk.exists(directoryOf(walSnapshotIndex))) {
      finishInstall(walSnapshotIndex);
    }
    if (!exists()) {
      writeCurrentFile(FIRST);
    }
    String name = readCurrentFile();
    for (String other : disk.list(DataLayout.STATE)) {
      if (NAME.matcher(other).matches() && !other.equals(name)) {
        disk.delete(DataLayout.STATE + "/" + other);
      }
    }
    return DataLayout.STATE + "/" + name;
  }

  /// The directory that holds the state, if there is one. Changes nothing.
  public Optional<String> findCurrent() throws IOException {
    return exists() ? Optional.of(DataLayout.STATE + "/" + readCurrentFile()) : Optional.empty();
  }

  private void finishInstall(long walSnapshotIndex) throws IOException {
    if (!exists() || !readCurrentFile().equals(nameOf(walSnapshotIndex))) {
      LOG.atInfo()
          .addKeyValue("index", walSnapshotIndex)
          .log("completed an interrupted snapshot installation");
    }
    switchTo(walSnapshotIndex);
  }

  /// The directory for the complete, durable snapshot at this index. A snapshot is assembled
  /// elsewhere and then renamed. The next start deletes it unless the WAL records it.
  public String directoryOf(long index) {
    return DataLayout.STATE + "/" + nameOf(index);
  }

  boolean hasSnapshot(long index) throws IOException {
    return disk.exists(directoryOf(index));
  }

  /// Moves a complete, durable snapshot to the directory for its index. If that directory exists,
  /// it has the same contents, so the new copy is deleted.
  public void adoptSnapshot(String directory, long index) throws IOException {
    String target = directoryOf(index);
    if (disk.exists(target)) {
      disk.delete(directory);
    } else {
      disk.rename(moveToStateFileSystem(directory), target);
      disk.syncDirectory(DataLayout.STATE);
    }
  }

  /// Returns a path from which the snapshot can be renamed into the state directory. A rename
  /// cannot cross a mount point, so if one may lie in between, the files are copied and synced
  /// first.
  private String moveToStateFileSystem(String directory) throws IOException {
    if (disk.mountOrLinkAt(DataLayout.STATE).isEmpty()
        && disk.mountOrLinkAt(DataLayout.INCOMING).isEmpty()) {
      return directory;
    }
    disk.delete(WITHDRAWN);
    disk.createDirectories(WITHDRAWN);
    ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
    for (String name : disk.list(directory)) {
      try (Disk.File from = disk.open(directory + "/" + name);
          Disk.File to = disk.create(WITHDRAWN + "/" + name)) {
        for (long at = 0; from.read(at, buffer.clear()) >= 0; at += buffer.limit()) {
          to.write(at, buffer.flip());
        }
        to.sync();
      }
    }
    disk.syncDirectory(WITHDRAWN);
    disk.delete(directory);
    return WITHDRAWN;
  }

  /// Deletes a received snapshot that is not needed.
  void discard(String directory) throws IOException {
    disk.delete(directory);
  }

  /// Deletes an adopted snapshot that was not installed. The directory is renamed first, so that
  /// [#adoptSnapshot] never finds a partly deleted one.
  void deleteAdoptedSnapshot(long index) throws IOException {
    if (hasSnapshot(index)) {
      disk.delete(WITHDRAWN);
      disk.rename(directoryOf(index), WITHDRAWN);
      disk.syncDirectory(DataLayout.STATE);
      disk.delete(WITHDRAWN);
    }
  }

  /// Deletes the directories of snapshots older than `index`.
  void deleteSnapshotsBefore(long index) throws IOException {
    String first = nameOf(index);
    for (String other : disk.list(DataLayout.STATE)) {
      if (NAME.matcher(other).matches() && other.compareTo(first) < 0) {
        disk.delete(DataLayout.STATE + "/" + other);
      }
    }
  }

  /// Durably makes [#directoryOf(long)] the current state directory.
  void switchTo(long index) throws IOException {
    writeCurrentFile(nameOf(index));
  }

  private static String nameOf(long index) {
    return "%016x".formatted(index);
  }

  private void writeCurrentFile(String name) throws IOException {
    pointer.replace(name);
  }

  private String readCurrentFile() throws IOException {
    String name = pointer.readText();
    if (!NAME.matcher(name).matches()) {
      throw new IOException(pointer + " does not name a state directory: " + name);
    }
    return name;
  }
}
