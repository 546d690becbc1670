package io.coxswain.server.base.platform;

import io.coxswain.server.base.fault.StoreFault;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/// A private temporary directory. It is locked while in use, which distinguishes it from
/// directories left by killed processes. A process may have only one at a time.
public final class ScratchDirectory implements Closeable {
  private static final String PREFIX = "coxswain-warm-up-";

  /// Directories newer than this are not deleted, because their owner may be about to lock them.
  private static final Duration LOCKED_WITHIN = Duration.ofSeconds(5);

  private final Path parent;
  private final Path path;
  private final DataDirectoryLock lock;

  /// Creates and locks a directory in `parent`, and deletes this user's abandoned ones there.
  public ScratchDirectory(Path parent) throws IOException {
    this.parent = parent;
    path = Files.createTempDirectory(parent, PREFIX);
    lock = DataDirectoryLock.acquire(path);
    try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*")) {
      all.forEach(this::deleteIfAbandoned);
    }
  }

  private void deleteIfAbandoned(Path other) {
    try {
      if (!other.equals(path)
          && Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
          && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(path))
          && Files.getLastModifiedTime(other)
              .toInstant()
              .plus(LOCKED_WITHIN)
              .isBefore(Instant.now())) {
        try (DataDirectoryLock _ = DataDirectoryLock.acquireForReading(other)) {
          new FileDisk(parent).delete(other.toFile().getName());
        }
      }
    } catch (IOException | StoreFault _) {
      // Another process is using or deleting the directory.
    }
  }

  public Path path() {
    return path;
  }

  /// Deletes the directory, even while other threads write to it.
  @Override
  public synchronized void close() throws IOException {
    try (lock) {
      FileDisk disk = new FileDisk(parent);
      String name = path.toFile().getName();
      if (disk.exists(name)) {
        disk.rename(name, name + ".deleted");
        disk.delete(name + ".deleted");
      }
    }
  }
}
