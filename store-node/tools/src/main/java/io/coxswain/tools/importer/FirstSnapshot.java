package io.coxswain.tools.importer;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// The etcd snapshot file that the new cluster is restored from. It is written once, atomically.
/// Thread-safe.
public final class FirstSnapshot {
  private final Path file;

  public FirstSnapshot(Path directory) {
    this.file = directory.resolve("snapshot.db");
  }

  /// Writes a snapshot file.
  public interface Content {
    void writeTo(OutputStream file) throws IOException;
  }

  boolean exists() {
    return Files.exists(file);
  }

  /// Saves the snapshot, unless the file already exists.
  public synchronized void save(Content content) throws IOException {
    if (!exists()) {
      Path part = file.resolveSibling("snapshot.part");
      try (FileOutputStream out = new FileOutputStream(part.toFile())) {
        content.writeTo(out);
        out.getFD().sync();
      }
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
