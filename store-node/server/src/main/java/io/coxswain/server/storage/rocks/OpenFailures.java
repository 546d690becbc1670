package io.coxswain.server.storage.rocks;

import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.FileFailures;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.StateStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Classifies a failure to open a state directory. Only corruption and missing files count as
/// damage, for which the operator deletes the volume. Operating system messages are localized, so
/// this class relies on RocksDB's status code and on inspecting the files.
final class OpenFailures {
  /// RocksDB's message for unknown column families, which have no status code of their own.
  private static final String NEWER_FORMAT = "Column families not opened";

  private OpenFailures() {}

  /// One attempt to open a RocksDB directory.
  interface Attempt<T> {
    T run() throws RocksDBException;
  }

  /// Runs the attempt, and retries it once if it reports corruption.
  ///
  /// @param operation the operation, as it follows "the state store cannot" in the error message
  /// @throws StateStore.Damaged if the corruption repeats, or a file is missing
  /// @throws StoreFault `FORMAT_TOO_NEW`
  static <T> T retryOnCorruption(String operation, Path directory, Attempt<T> attempt)
      throws IOException {
    try {
      try {
        return attempt.run();
      } catch (RocksDBException first) {
        if (!isCorruption(first)) {
          throw first;
        }
        return attempt.run();
      }
    } catch (RocksDBException failure) {
      throw classify(operation, directory, failure);
    }
  }

  static boolean isCorruption(RocksDBException failure) {
    Status status = failure.getStatus();
    return status != null && status.getCode() == Status.Code.Corruption;
  }

  private static IOException classify(String operation, Path directory, RocksDBException failure) {
    if (String.valueOf(failure.getMessage()).contains(NEWER_FORMAT)) {
      throw new StoreFault(
          FaultCode.FORMAT_TOO_NEW,
          "The state store in %s cannot be opened".formatted(directory),
          "a newer version of Coxswain has added to it (%s)".formatted(failure.getMessage()),
          "The data is intact; do not delete it. Run the version that wrote it, or a later one.",
          failure);
    }
    IOException described = RocksStateStore.toIoException(operation, failure);
    try {
      if (isCorruption(failure)) {
        // RocksDB also reports a table file as corrupt if it cannot access it.
        requireReadable(directory);
      } else if (!lacksManifest(directory)) {
        return described;
      }
    } catch (IOException unreadable) {
      return new IOException(
          "%s (%s)".formatted(described.getMessage(), FileFailures.describe(unreadable)), failure);
    }
    return new StateStore.Damaged(String.valueOf(described.getMessage()), failure);
  }

  private static void requireReadable(Path directory) throws IOException {
    try (DirectoryStream<Path> tables = Files.newDirectoryStream(directory, "*.sst")) {
      for (Path table : tables) {
        try (InputStream in = Files.newInputStream(table)) {
          var _ = in.read();
        }
      }
    }
  }

  /// Whether the MANIFEST file is missing. RocksDB reports that as an I/O error, with a subcode
  /// that its Java API does not expose.
  private static boolean lacksManifest(Path directory) throws IOException {
    Path current = directory.resolve("CURRENT");
    return Files.isRegularFile(current)
        && Files.notExists(
            directory.resolve(Files.readString(current, StandardCharsets.US_ASCII).strip()));
  }
}
