package io.coxswain.server.base.world;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A directory tree whose changes are durable only after an fsync. Paths are relative to the root
/// and separated by `/`. Calls may block, so they are made only by startup code and by lanes that
/// are allowed to block, such as `LogWriter`, `Applier` and `DiskSpaceMonitor`.
///
/// A crash preserves a file's content as of its last [File#sync()], and a directory's entries as of
/// its last [#syncDirectory(String)]. Later changes may be complete, torn or lost.
public interface Disk {

  /// Opens an existing file for reading and writing.
  ///
  /// @throws java.nio.file.NoSuchFileException if absent
  File open(String path) throws IOException;

  /// Creates a new empty file.
  ///
  /// @throws java.nio.file.FileAlreadyExistsException if present
  File create(String path) throws IOException;

  /// Names (not paths) of the files and directories directly inside `directory`, sorted; empty if absent.
  List<String> list(String directory) throws IOException;

  /// Whether a file or directory of this name exists.
  boolean exists(String path) throws IOException;

  /// Creates a directory and its parents, mode 0700.
  void createDirectories(String directory) throws IOException;

  /// Atomically replaces `to` by `from`; durable only after [#syncDirectory(String)].
  void rename(String from, String to) throws IOException;

  /// Deletes a file, or a directory with all it holds; nothing happens if absent.
  void delete(String path) throws IOException;

  /// Deletes a large file durably. Its space may be freed gradually, to avoid delaying fsyncs. The
  /// file must have no open readers.
  default void purge(String directory, String name) throws IOException {
    delete(directory + "/" + name);
    syncDirectory(directory);
  }

  /// Fsyncs a directory, which makes its entries durable.
  void syncDirectory(String directory) throws IOException;

  /// The mount points and symbolic links at and below `path`, but not those inside of them.
  default List<Attachment> listMountsAndLinks(String path) throws IOException {
    return List.of();
  }

  /// Returns the mount point or symbolic link at `path` itself, or empty if `path` is neither.
  default Optional<Attachment> mountOrLinkAt(String path) throws IOException {
    return listMountsAndLinks(path).stream().filter(found -> found.path().equals(path)).findFirst();
  }

  /// A mount point or symbolic link. Renaming it or its parent does not move the data behind it.
  ///
  /// @param location its absolute path, for messages
  /// @param link whether it is a symbolic link rather than a mount point
  record Attachment(String path, String location, boolean link) {
    public String describe() {
      return location + (link ? " is a symbolic link" : " is a mount point");
    }
  }

  /// Bytes that can still be written.
  long freeBytes() throws IOException;

  /// Returns the total size of the file system.
  long capacityBytes() throws IOException;

  /// Thrown if a write runs out of disk space. The write may be partly done, and can be retried
  /// once space is free.
  final class NoSpace extends IOException {
    private static final long serialVersionUID = 1L;

    public NoSpace(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /// One open file. Not thread-safe.
  interface File extends Closeable {

    /// Writes all remaining bytes at `position`, extending the file if needed.
    ///
    /// @throws NoSpace if the disk is full; the buffer's position is then after the written bytes
    void write(long position, ByteBuffer bytes) throws IOException;

    /// Reads up to the buffer's remaining bytes from `position`; -1 at the end of the file.
    int read(long position, ByteBuffer into) throws IOException;

    /// Makes all bytes written so far durable (`fdatasync`). After a failure the file's content is
    /// unknown, so the process must exit rather than retry.
    void sync() throws IOException;

    /// Length in bytes.
    long size() throws IOException;

    /// Whether another process may write to the file while it is read.
    default boolean hasOtherWriter() {
      return false;
    }

    @Override
    void close() throws IOException;
  }
}
