package io.coxswain.server.rocks;

import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;

/// Recognizes failures to open a state store whose data is intact. Any other is reported as `STATE_DAMAGED`, for which the operator deletes
/// the volume. RocksDB tells these apart only in its messages.
final class OpenFailures {
  private static final Pattern NEWER_FORMAT = Pattern.compile("Column families not opened");

  private static final Pattern ENVIRONMENT =
      Pattern.compile(
          "Permission denied|Operation not permitted|Too many open files|Cannot allocate"
              + " memory|Read-only file system");

  private OpenFailures() {}

  /// @throws StoreFault if `failure` is no sign of damage
  static void throwIfIntact(Path directory, RocksDBException failure) {
    String message = String.valueOf(failure.getMessage());
    String happened = "The state store in %s cannot be opened".formatted(directory);
    if (NEWER_FORMAT.matcher(message).find()) {
      throw new StoreFault(
          FaultCode.FORMAT_TOO_NEW,
          happened,
          "a newer version of Coxswain has added to it (%s)".formatted(message),
          "The data is intact; do not delete it. Run the version that wrote it, or a later one.",
          failure);
    }
    if (ENVIRONMENT.matcher(message).find()) {
      throw new StoreFault(
          FaultCode.DATA_DIR_UNUSABLE,
          happened,
          "the system refuses access (%s)".formatted(message),
          "No data is lost. Check the owner of the files, the mount and the limits of the process,"
              + " then restart the member.",
          failure);
    }
  }
}
