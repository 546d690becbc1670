package io.coxswain.server.cluster.peer.transfer;

import com.google.common.math.LongMath;
import io.coxswain.api.peer.SnapshotData;
import io.coxswain.api.peer.SnapshotFile;
import io.coxswain.api.peer.SnapshotHead;
import io.coxswain.api.peer.SnapshotTail;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Message;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.wire.UnreadableEntry;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.ProgressMilestones;
import io.coxswain.server.cluster.peer.codec.MessageDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the files of an incoming snapshot to a directory. All input from the sender is untrusted.
public final class ArrivingSnapshot {
  private static final Logger LOG = LoggerFactory.getLogger(ArrivingSnapshot.class);

  private final Disk disk;
  private final String directory;
  private final Message.InstallSnapshot message;
  private final List<SnapshotFile> files;
  private final int[] checksums;
  private final Map<String, FilePrefix> reused;
  private final ProgressMilestones progress = ProgressMilestones.ofBytes();
  private CRC32C crc = new CRC32C();
  private int file;
  private final Syncing syncing;
  private long offset;
  private Disk.@Nullable File open;

  /// Makes a file durable.
  public interface Syncing {
    void sync(Disk.File file) throws IOException;
  }

  /// Decides whether a snapshot fits on the disk.
  public interface SpaceCheck {
    /// @param bytes the size of the files that have yet to arrive
    /// @param retainedBytes the size of the files that are kept from an earlier transfer
    /// @throws IOException if the snapshot does not fit
    void require(long bytes, long retainedBytes) throws IOException;
  }

  /// Validates the snapshot's header and prepares the directory for its files.
  ///
  /// @param syncing syncs each completed file
  /// @throws IOException if the header is invalid or the snapshot does not fit on the disk
  public ArrivingSnapshot(
      Disk disk, Syncing syncing, SpaceCheck space, SnapshotStaging staging, SnapshotHead head)
      throws IOException {
    this.disk = disk;
    this.syncing = syncing;
    this.files = head.getFilesList();
    this.checksums = new int[files.size()];
    try {
      this.message = MessageDecoder.decode(head);
    } catch (UnreadableEntry invalid) {
      throw new IOException(invalid.getMessage(), invalid);
    }
    validateFiles();
    SnapshotStaging.Prepared prepared = staging.prepare(files);
    this.directory = prepared.directory();
    this.reused = prepared.reused();
    long retained = reused.values().stream().mapToLong(FilePrefix::bytes).sum();
    requireFreeSpace(space, retained);
    syncOrFail(staging::sync);
    beginFile();
    progress.addWork(retained);
    logProgress(
        retained > 0 ? "resuming an interrupted snapshot transfer" : "receiving a snapshot");
  }

  private void logProgress(String text) {
    LOG.atInfo()
        .addKeyValue("member", MemberId.format(message.from()))
        .addKeyValue("bytes", progress.workDone())
        .addKeyValue("total-bytes", files.stream().mapToLong(SnapshotFile::getBytes).sum())
        .log(text);
  }

  public Message.InstallSnapshot message() {
    return message;
  }

  public String directory() {
    return directory;
  }

  private void validateFiles() throws IOException {
    if (files.size() > SnapshotFiles.FILES_MAX) {
      throw new IOException("a snapshot of %d files is too large".formatted(files.size()));
    }
    for (SnapshotFile next : files) {
      if (!SnapshotFiles.isPlainName(next.getName()) || next.getBytes() < 0) {
        throw new IOException("'%s' is not a valid file name".formatted(next.getName()));
      }
    }
  }

  private void requireFreeSpace(SpaceCheck space, long retainedBytes) throws IOException {
    long total = files.stream().mapToLong(SnapshotFile::getBytes).reduce(0, LongMath::saturatedAdd);
    try {
      space.require(total - retainedBytes, retainedBytes);
    } catch (IOException tooLarge) {
      discard();
      throw tooLarge;
    }
  }

  /// Writes the next chunk.
  ///
  /// @throws IOException if the chunk is out of order or corrupt, or cannot be written
  public void write(SnapshotData chunk) throws IOException {
    ByteBuffer bytes = chunk.getData().asReadOnlyByteBuffer();
    boolean next = file < files.size() && chunk.getFile() == file && chunk.getOffset() == offset;
    if (!next || bytes.remaining() > files.get(file).getBytes() - offset) {
      throw new IOException(
          "received a chunk of file %d at offset %d, but expected file %d at offset %d"
              .formatted(chunk.getFile(), chunk.getOffset(), file, offset));
    }
    if (SnapshotFiles.crc32c(bytes.duplicate()) != chunk.getCrc32C()) {
      throw new IOException("a chunk of %s is corrupt".formatted(files.get(file).getName()));
    }
    if (open == null) {
      String name = files.get(file).getName();
      String path = directory + "/" + name;
      open = reused.containsKey(name) ? disk.open(path) : disk.create(path);
    }
    crc.update(bytes.duplicate());
    open.write(offset, bytes);
    offset += chunk.getData().size();
    if (offset == files.get(file).getBytes()) {
      finishFile(open);
    }
    if (progress.addWork(chunk.getData().size())) {
      logProgress("still receiving a snapshot");
    }
  }

  private void beginFile() {
    if (file < files.size()) {
      FilePrefix prefix = reused.getOrDefault(files.get(file).getName(), FilePrefix.none());
      offset = prefix.bytes();
      crc = prefix.crc();
    }
  }

  private void finishFile(Disk.File written) throws IOException {
    syncOrFail(() -> syncing.sync(written));
    written.close();
    open = null;
    checksums[file] = (int) crc.getValue();
    file++;
    beginFile();
  }

  /// Verifies that all files are complete and intact, and syncs the directory.
  public ArrivingSnapshot complete(SnapshotTail tail) throws IOException {
    if (file != files.size() || tail.getCrc32CCount() != files.size()) {
      throw new IOException(
          "the snapshot ended after %d of %d files".formatted(file, files.size()));
    }
    for (int i = 0; i < checksums.length; i++) {
      if (tail.getCrc32C(i) != checksums[i]) {
        throw new IOException(files.get(i).getName() + " was corrupted in transit");
      }
    }
    syncOrFail(() -> disk.syncDirectory(directory));
    return this;
  }

  /// Runs an fsync. Any failed fsync is fatal, because the member would otherwise keep running on a
  /// disk that cannot store data durably.
  private void syncOrFail(Sync sync) {
    try {
      sync.run();
    } catch (IOException failed) {
      // Delete the files so that no transfer resumes from them. After a failed fsync, the page
      // cache may show bytes that the disk has lost.
      discard();
      throw new StoreFault(
          FaultCode.STATE_WRITE_FAILED,
          "A received snapshot could not be written to disk",
          "of an I/O error: " + failed.getMessage(),
          "No data is lost. Free disk space or repair the disk, then restart the member."
              + " It will receive a new snapshot.",
          failed);
    }
  }

  @FunctionalInterface
  private interface Sync {
    void run() throws IOException;
  }

  /// Stops writing, and leaves the files for the next transfer.
  public void suspend() {
    SnapshotFiles.closeQuietly(open);
    open = null;
  }

  /// Deletes the files received so far.
  public void discard() {
    suspend();
    try {
      disk.delete(directory);
    } catch (IOException _) {
      // A failed deletion is harmless, because the next transfer deletes the directory.
    }
  }
}
