package io.coxswain.tools.archive;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/// A temporary directory that only its owner can read. Closing it deletes it recursively.
public record Scratch(Path directory) implements Closeable {
  private static final String PREFIX = "coxswain-scratch-";

  /// Creates a scratch directory below `parent`.
  public static Scratch createIn(Path parent) throws IOException {
    return new Scratch(Files.createTempDirectory(Files.createDirectories(parent), PREFIX));
  }

  /// Deletes all scratch directories below `parent`, such as those that a crash left behind.
  public static void removeAllIn(Path parent) throws IOException {
    try (DirectoryStream<Path> left =
        Files.newDirectoryStream(Files.createDirectories(parent), PREFIX + "*")) {
      for (Path directory : left) {
        new Scratch(directory).close();
      }
    }
  }

  public Scratch createChild() throws IOException {
    return createIn(directory);
  }

  public Path file(String name) {
    return directory.resolve(name);
  }

  @Override
  public void close() throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> all = Files.walk(directory)) {
        for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }
}
