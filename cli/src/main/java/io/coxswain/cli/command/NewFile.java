package io.coxswain.cli.command;

import io.coxswain.cli.cluster.UserError;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/// An output file that is created atomically, does not overwrite an existing file, and is readable
/// only by its owner.
final class NewFile implements AutoCloseable {
  private final Path target;
  private final Path tempFile;

  NewFile(Path target) throws IOException {
    Path directory = Objects.requireNonNullElse(target.toAbsolutePath().getParent(), target);
    if (Files.exists(target)) {
      throw new UserError("%s already exists. Remove it, or choose another name.", target);
    }
    if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
      throw new UserError("%s is not a writable directory.", directory);
    }
    this.target = target;
    this.tempFile = Files.createTempFile(directory, target.getFileName() + ".", ".part");
    tempFile.toFile().deleteOnExit();
  }

  /// Opens the temporary file for writing. The caller must close the stream.
  OutputStream openStream() throws IOException {
    return new BufferedOutputStream(Files.newOutputStream(tempFile));
  }

  /// The temporary file, which [#commit] moves to the final path.
  Path tempFile() {
    return tempFile;
  }

  void commit() throws IOException {
    try (FileChannel written = FileChannel.open(tempFile, StandardOpenOption.WRITE)) {
      written.force(true);
    }
    Files.move(tempFile, target);
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(tempFile);
  }
}
