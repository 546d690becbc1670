package io.coxswain.server.base.platform;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A disk backed by a file system directory. Paths outside that directory are rejected. The disk is
/// thread-safe, but its files are not.
///
/// As in etcd, new files have mode 0600 and new directories 0700.
public final class FileDisk implements Disk {
  private static final String FILE_MODE = "rw-------";
  private static final String DIRECTORY_MODE = "rwx------";

  /// The margin for detecting a full disk. Space is allocated in blocks, so a write can fail
  /// although some bytes are free.
  private static final long BLOCK_BYTES_MAX = 64 << 10;

  private final Path root;
  private final FileShrinker shrinker = new FileShrinker(new BackgroundThreads());

  /// The directory's file system, cached because finding it reads the mount table. Its free space
  /// and capacity are not cached.
  private volatile @Nullable FileStore fileSystem;

  /// @param root an existing directory
  public FileDisk(Path root) {
    this.root = root.toAbsolutePath().normalize();
  }

  @Override
  public File open(String path) throws IOException {
    return new ChannelFile(this, FileChannel.open(resolve(path), READ, WRITE));
  }

  /// Opens any file on the host read-only.
  public static File openReadOnly(Path file) throws IOException {
    return new ChannelFile(
        new FileDisk(file.toAbsolutePath().resolveSibling(".")), FileChannel.open(file, READ));
  }

  @Override
  public File create(String path) throws IOException {
    FileChannel channel =
        FileChannel.open(
            resolve(path),
            Set.of(CREATE_NEW, READ, WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(FILE_MODE)));
    return new ChannelFile(this, channel);
  }

  @Override
  public List<String> list(String directory) throws IOException {
    List<String> names = new ArrayList<>();
    try (DirectoryStream<Path> children = Files.newDirectoryStream(resolve(directory))) {
      for (Path child : children) {
        names.add(String.valueOf(child.getFileName()));
      }
    } catch (NoSuchFileException _) {
      return List.of();
    }
    Collections.sort(names);
    return List.copyOf(names);
  }

  @Override
  public boolean exists(String path) throws IOException {
    return exists(resolve(path));
  }

  /// Whether both paths exist and lead to one file, also through a link or a bind mount.
  public static boolean isSameFile(Path one, Path other) throws IOException {
    return exists(one) && exists(other) && Files.isSameFile(one, other);
  }

  /// Unlike `Files.exists`, this throws on an I/O error. Treating the error as a missing file would
  /// make the member report data loss.
  private static boolean exists(Path path) throws IOException {
    try {
      var _ = Files.readAttributes(path, BasicFileAttributes.class);
      return true;
    } catch (NoSuchFileException _) {
      return false;
    } catch (FileSystemException failure) {
      // The JDK has no exception type for ENOTDIR here, so check the parent.
      Path parent = path.getParent();
      if (parent != null && (!exists(parent) || Files.isRegularFile(parent))) {
        return false;
      }
      throw failure;
    }
  }

  @Override
  public void createDirectories(String directory) throws IOException {
    Files.createDirectories(
        resolve(directory),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(DIRECTORY_MODE)));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(
        resolve(from),
        resolve(to),
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void delete(String path) throws IOException {
    Path target = resolve(path);
    if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    Files.walkFileTree(
        target,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            Files.delete(directory);
            return FileVisitResult.CONTINUE;
          }
        });
  }

  @Override
  public void purge(String directory, String name) throws IOException {
    shrinker.delete(resolve(directory + "/" + name), () -> Disk.super.purge(directory, name));
  }

  @Override
  public void syncDirectory(String directory) throws IOException {
    try (FileChannel channel = FileChannel.open(resolve(directory), READ)) {
      channel.force(true);
    }
  }

  @Override
  public List<Attachment> listMountsAndLinks(String path) throws IOException {
    return MountAndLinkFinder.find(root, resolve(path));
  }

  @Override
  public long freeBytes() throws IOException {
    return fileSystem().getUsableSpace();
  }

  @Override
  public long capacityBytes() throws IOException {
    return fileSystem().getTotalSpace();
  }

  private FileStore fileSystem() throws IOException {
    FileStore found = fileSystem;
    if (found == null) {
      found = Files.getFileStore(root);
      fileSystem = found;
    }
    return found;
  }

  private Path resolve(String path) {
    Path resolved = root.resolve(path).normalize();
    if (!resolved.startsWith(root)) {
      throw new IllegalArgumentException("path must stay inside " + root + ", was " + path);
    }
    return resolved;
  }

  /// A file channel with absolute positions; `force(false)` is `fdatasync`, which also makes a grown
  /// length durable.
  private record ChannelFile(FileDisk disk, FileChannel channel) implements File {
    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      long at = position;
      try {
        while (bytes.hasRemaining()) {
          at += channel.write(bytes, at);
        }
      } catch (IOException failure) {
        // Java reports ENOSPC only in a localized message, so check the free space instead.
        if (disk.freeBytes() < bytes.remaining() + BLOCK_BYTES_MAX) {
          throw new NoSpace(String.valueOf(failure.getMessage()), failure);
        }
        throw failure;
      }
    }

    @Override
    public int read(long position, ByteBuffer into) throws IOException {
      return channel.read(into, position);
    }

    @Override
    public void sync() throws IOException {
      channel.force(false);
    }

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
