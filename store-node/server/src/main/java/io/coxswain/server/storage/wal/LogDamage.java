package io.coxswain.server.storage.wal;

import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.FileFailures;
import io.coxswain.server.base.fault.StoreFault;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/// Creates the fatal errors for a corrupt or unreadable WAL.
final class LogDamage {
  private static final String REMEDY =
      "Nothing was changed. Keep the directory for analysis, remove this member from"
          + " the cluster and add a new one with an empty data directory. Do not truncate"
          + " the WAL: that can lose acknowledged writes.";

  private LogDamage() {}

  /// A read of the WAL that changes nothing.
  interface Read<T> {
    T run() throws IOException;
  }

  /// Runs a read, and retries it once if it finds corruption. Only an error that repeats shows that
  /// the data on disk is corrupt.
  static <T> T retryOnCorruption(Read<T> read) throws IOException {
    try {
      return read.run();
    } catch (StoreFault first) {
      if (first.code() != FaultCode.LOG_DAMAGED) {
        throw first;
      }
      return read.run();
    }
  }

  static StoreFault atOffset(String path, long offset, String reason) {
    return atOffset(path, offset, reason, null);
  }

  static StoreFault atOffset(
      String path, long offset, @Nullable String reason, @Nullable Throwable cause) {
    return new StoreFault(
        FaultCode.LOG_DAMAGED,
        "The WAL record at offset %d of %s cannot be used".formatted(offset, path),
        reason + "; a crash cannot cause this, so the file was modified or the disk lost data",
        REMEDY,
        cause);
  }

  static StoreFault inDirectory(String directory, String reason) {
    return new StoreFault(
        FaultCode.LOG_DAMAGED, "The WAL in %s cannot be used".formatted(directory), reason, REMEDY);
  }

  /// Converts an I/O error to a fault. Only a missing segment counts as corruption, because other
  /// errors do not show that data was lost.
  static StoreFault fromIoError(String directory, IOException failure) {
    boolean missing = failure instanceof NoSuchFileException;
    return new StoreFault(
        missing ? FaultCode.LOG_DAMAGED : FaultCode.DATA_DIR_UNUSABLE,
        "An entry of the WAL in %s cannot be read back".formatted(directory),
        "of an I/O error: " + FileFailures.describe(failure),
        missing
            ? REMEDY
            : "No data is lost. Check the disk and the limits of the process, then restart the"
                + " member.",
        failure);
  }

  static StoreFault inDirectory(String directory, LogContents.Contradiction contradiction) {
    return inDirectory(directory, String.valueOf(contradiction.getMessage()));
  }
}
