package io.coxswain.server.base.platform;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Frees the space of a deleted file in small steps. Freeing a whole WAL segment can block a volume's fsyncs for tens of milliseconds,
/// whichever thread does it. Thread-safe.
final class FileShrinker {
  private static final Logger LOG = LoggerFactory.getLogger(FileShrinker.class);
  private static final long STEP_BYTES = 1 << 20;

  private final Executor background;

  /// Allows one file to shrink at a time. Other files are freed immediately meanwhile, so that
  /// deleted files cannot accumulate on a slow disk.
  private final Semaphore shrinkPermit = new Semaphore(1);

  /// Unlinks a file durably before it is truncated. Otherwise the file could reappear, truncated,
  /// after a power loss.
  interface Unlink {
    void run() throws IOException;
  }

  FileShrinker(Executor background) {
    this.background = background;
  }

  void delete(Path file, Unlink unlink) throws IOException {
    if (!mayTruncate(file)) {
      unlink.run();
      return;
    }
    FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
    boolean shrinking = false;
    try {
      unlink.run();
      if (shrinkPermit.tryAcquire()) {
        background.execute(() -> shrink(channel));
        shrinking = true;
      }
    } finally {
      if (!shrinking) {
        channel.close();
      }
    }
  }

  /// A linked file must not be truncated, because another path shares its data, for example in a
  /// copy of the data directory.
  private static boolean mayTruncate(Path file) throws IOException {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        && Files.isWritable(file)
        && Files.getAttribute(file, "unix:nlink").equals(1);
  }

  private void shrink(FileChannel channel) {
    try (channel) {
      for (long size = channel.size() - STEP_BYTES; size > 0; size -= STEP_BYTES) {
        long began = System.nanoTime();
        channel.truncate(size);
        // Sleep as long as the step took, so that other I/O gets half of the disk's time.
        LockSupport.parkNanos(System.nanoTime() - began);
      }
    } catch (IOException failure) {
      LOG.atWarn()
          .addKeyValue("reason", failure.getMessage())
          .log("failed to truncate a deleted file; its space is freed at once");
    } finally {
      shrinkPermit.release();
    }
  }
}
