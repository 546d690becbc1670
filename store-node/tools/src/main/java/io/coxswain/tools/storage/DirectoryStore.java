package io.coxswain.tools.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/// An object store that keeps each object as a file, for example on a mounted volume.
public record DirectoryStore(Path root) implements ObjectStore {
  private static final String UNFINISHED = ".unfinished";
  private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

  @Override
  public void put(String key, Path content) throws IOException {
    Path target = root.resolve(key);
    Path directory = Objects.requireNonNull(target.getParent());
    try {
      Path part =
          Files.createDirectories(directory.resolve(UNFINISHED), permissions("rwxrwx---"))
              .resolve(UUID.randomUUID().toString());
      removeAbandonedTempFiles(directory.resolve(UNFINISHED));
      try {
        try (OutputStream out =
            Files.newOutputStream(Files.createFile(part, permissions("rw-rw----")))) {
          Files.copy(content, out);
        }
        sync(part);
        Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(part);
      }
      for (Path above = directory;
          above != null && above.startsWith(root);
          above = above.getParent()) {
        sync(above);
      }
    } catch (IOException failed) {
      throw toStorageFailure("written", failed);
    }
  }

  /// Creates the permissions of a new file or directory. Other users get no access, because backups
  /// hold values and password hashes. The group has access, subject to the umask, because pods
  /// share a volume through `fsGroup`.
  private static FileAttribute<?> permissions(String mode) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  private static void removeAbandonedTempFiles(Path directory) throws IOException {
    try (Stream<Path> parts = Files.list(directory)) {
      for (Path part : parts.toList()) {
        if (Files.getLastModifiedTime(part)
            .toInstant()
            .plus(ABANDONED_AFTER)
            .isBefore(Instant.now())) {
          Files.deleteIfExists(part);
        }
      }
    }
  }

  @Override
  public void get(String key, Path target) throws IOException {
    try {
      Files.copy(root.resolve(key), target, StandardCopyOption.REPLACE_EXISTING);
    } catch (NoSuchFileException missing) {
      throw new StorageFailure("there is no " + locationOf(key), missing);
    } catch (IOException failed) {
      throw toStorageFailure("read", failed);
    }
  }

  @Override
  public List<String> listPage(String directory, String after) throws IOException {
    try (Stream<Path> found = Files.list(root.resolve(directory))) {
      return found
          .map(path -> path.getFileName() + (Files.isDirectory(path) ? "/" : ""))
          .filter(name -> !name.startsWith(UNFINISHED) && name.compareTo(after) > 0)
          .sorted()
          .toList();
    } catch (NoSuchFileException nothingYet) {
      return List.of();
    } catch (IOException failed) {
      throw toStorageFailure("listed", failed);
    }
  }

  @Override
  public void delete(String key) throws IOException {
    try {
      Files.deleteIfExists(root.resolve(key));
    } catch (IOException failed) {
      throw toStorageFailure("cleaned up", failed);
    }
  }

  @Override
  public String locationOf(String key) {
    return root.resolve(key).toString();
  }

  private StorageFailure toStorageFailure(String verb, IOException cause) {
    String reason =
        cause instanceof FileSystemException named ? named.getReason() : cause.getMessage();
    return new StorageFailure(
        "%s cannot be %s: %s"
            .formatted(
                root, verb, Objects.requireNonNullElse(reason, cause.getClass().getSimpleName())),
        cause);
  }
}
