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
  private final Path wanted;
  private final Path part;

  NewFile(Path wanted) throws IOException {
    Path directory = Objects.requireNonNullElse(wanted.toAbsolutePath().getParent(), wanted);
    if (Files.exists(wanted)) {
      throw new UserError("%s already exists. Remove it, or choose another name.", wanted);
    }
    if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
      throw new UserError("%s is not a writable directory.", directory);
    }
    this.wanted = wanted;
    this.part = Files.createTempFile(directory, wanted.getFileName() + ".", ".part");
    part.toFile().deleteOnExit();
  }

  /// Opens the temporary file for writing. The caller must close the stream.
  OutputStream stream() throws IOException {
    return new BufferedOutputStream(Files.newOutputStream(part));
  }

  /// The temporary file, which [#keep] moves to the final path.
  Path part() {
    return part;
  }

  void keep() throws IOException {
    try (FileChannel written = FileChannel.open(part, StandardOpenOption.WRITE)) {
      written.force(true);
    }
    Files.move(part, wanted);
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(part);
  }
}
