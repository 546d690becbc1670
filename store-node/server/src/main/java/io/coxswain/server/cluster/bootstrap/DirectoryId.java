package io.coxswain.server.cluster.bootstrap;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.Randomness;
import java.io.IOException;
import java.util.regex.Pattern;

/// A random ID that distinguishes two data directories of the same member. It is persisted before
/// it is sent to any peer, so an interrupted bootstrap resumes with the same ID, while a member
/// that lost its disk generates a new one. It is deleted once the WAL exists. Otherwise a member
/// that lost only its WAL would be admitted again.
public final class DirectoryId {
  private static final Pattern ID_PATTERN = Pattern.compile("[0-9a-f]{16}");

  /// The value for a directory without an ID.
  public static final long NONE = 0;

  private final Disk disk;
  private final Randomness randomness;
  private final AtomicFile file;

  public DirectoryId(Disk disk, Randomness randomness) {
    this.disk = disk;
    this.randomness = randomness;
    this.file = new AtomicFile(disk, DataLayout.MEMBER, "birth-mark");
  }

  /// Returns the ID that an interrupted bootstrap left, or [#NONE].
  public long read() throws IOException {
    if (!file.exists()) {
      return NONE;
    }
    String id = file.readText();
    if (!ID_PATTERN.matcher(id).matches()) {
      throw new IOException(file + " does not contain a data directory ID: " + id);
    }
    return Long.parseUnsignedLong(id, 16);
  }

  /// Returns the existing ID, or generates one and persists it.
  public long getOrCreate() throws IOException {
    long id = read();
    if (id == NONE) {
      // Setting the lowest bit ensures that the ID is never NONE.
      id = randomness.nextLong() | 1;
      DirectoryIds.createMemberDirectory(disk);
      file.replace("%016x".formatted(id));
    }
    return id;
  }

  /// Deletes the ID, once the WAL holds the member's identity.
  public void delete() throws IOException {
    file.delete();
  }
}
