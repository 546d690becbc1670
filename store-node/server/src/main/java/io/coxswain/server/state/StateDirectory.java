package io.coxswain.server.state;

import io.coxswain.server.disk.AtomicFile;
import io.coxswain.server.disk.DataLayout;
import io.coxswain.server.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Which of the state directories is the state. A file names it; replacing that file is the one moment in
/// which an installed snapshot becomes the state. Whatever else lies there was left by a crash.
public final class StateDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(StateDirectory.class);
  private static final String FIRST = "0000000000000000";

  /// No snapshot has this index, and every start deletes a directory of that name.
  private static final String WITHDRAWN = DataLayout.STATE + "/ffffffffffffffff";

  private static final int COPY_BYTES = 256 << 10;

  private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}");

  private final Disk disk;
  private final AtomicFile pointer;

  public StateDirectory(Disk disk) {
    this.disk = disk;
    this.pointer = new AtomicFile(disk, DataLayout.STATE, "CURRENT");
  }

  /// Whether there ever was a state.
  public boolean exists() throws IOException {
    return pointer.exists();
  }

  /// The directory that holds the state, named (and to be made by whoever opens it) if there was none;
  /// deletes all others. Finishes an installation that a crash cut off after the log had noted it.
  ///
  /// @param loggedIndex snapshot that the log goes on from
  public String current(long loggedIndex) throws IOException {
    disk.createDirectories(DataLayout.STATE);
    disk.syncDirectory(
        DataLayout.MEMBER); // or a crash takes the state along after the log was let go
    if (loggedIndex > 0 && disk.exists(directoryOf(loggedIndex))) {
      finish(loggedIndex);
    }
    if (!exists()) {
      point(FIRST);
    }
    String name = read();
    for (String other : disk.list(DataLayout.STATE)) {
      if (NAME.matcher(other).matches() && !other.equals(name)) {
        disk.delete(DataLayout.STATE + "/" + other);
      }
    }
    return DataLayout.STATE + "/" + name;
  }

  /// The directory that holds the state, if there is one. Changes nothing.
  public Optional<String> find() throws IOException {
    return exists() ? Optional.of(DataLayout.STATE + "/" + read()) : Optional.empty();
  }

  private void finish(long loggedIndex) throws IOException {
    if (!exists() || !read().equals(nameOf(loggedIndex))) {
      LOG.atInfo()
          .addKeyValue("index", loggedIndex)
          .log("completed an interrupted snapshot installation");
    }
    switchTo(loggedIndex);
  }

  /// Where a snapshot of this index lies when it is complete and on disk (it is put together elsewhere and
  /// renamed); gone at the next start unless the log notes it.
  public String directoryOf(long index) {
    return DataLayout.STATE + "/" + nameOf(index);
  }

  boolean holds(long index) throws IOException {
    return disk.exists(directoryOf(index));
  }

  /// Takes over a directory that holds a snapshot of this index, complete and on disk. If there is one of
  /// that index already, that one stays: it holds the same.
  public void adopt(String directory, long index) throws IOException {
    String own = directoryOf(index);
    if (disk.exists(own)) {
      disk.delete(directory);
    } else {
      disk.rename(moveNextToState(directory), own);
      disk.syncDirectory(DataLayout.STATE);
    }
  }

  /// A rename cannot cross a mount point, so a state on its own disk gets a durable copy.
  private String moveNextToState(String directory) throws IOException {
    if (disk.attachmentAt(DataLayout.STATE).isEmpty()
        && disk.attachmentAt(DataLayout.INCOMING).isEmpty()) {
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

  /// Deletes an adopted snapshot that was not installed. It loses its name first, so that [#adopt] never finds a part of it.
  void withdraw(long index) throws IOException {
    if (holds(index)) {
      disk.delete(WITHDRAWN);
      disk.rename(directoryOf(index), WITHDRAWN);
      disk.syncDirectory(DataLayout.STATE);
      disk.delete(WITHDRAWN);
    }
  }

  /// Deletes what older snapshots left.
  void deleteBefore(long index) throws IOException {
    String first = nameOf(index);
    for (String other : disk.list(DataLayout.STATE)) {
      if (NAME.matcher(other).matches() && other.compareTo(first) < 0) {
        disk.delete(DataLayout.STATE + "/" + other);
      }
    }
  }

  /// From here on the state is the one in [#directoryOf(long)], also after a crash.
  void switchTo(long index) throws IOException {
    point(nameOf(index));
  }

  private static String nameOf(long index) {
    return "%016x".formatted(index);
  }

  private void point(String name) throws IOException {
    pointer.replace(name);
  }

  private String read() throws IOException {
    String name = pointer.text();
    if (!NAME.matcher(name).matches()) {
      throw new IOException(pointer + " does not name a state directory: " + name);
    }
    return name;
  }
}
