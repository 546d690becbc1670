package io.coxswain.server.cluster.peer.transfer;

import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.peer.RetainedFile;
import io.coxswain.api.peer.SnapshotData;
import io.coxswain.api.peer.SnapshotFile;
import io.coxswain.api.peer.SnapshotTail;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Reads a checkpoint as the chunks of a transfer, without the bytes that the receiver has retained.
public final class DepartingSnapshot {
  private final Disk disk;
  private final String directory;
  private final List<SnapshotFile> files;
  private final Map<String, Long> sizes = new HashMap<>();
  private final Map<String, FilePrefix> skipped = new HashMap<>();
  private final SnapshotTail.Builder tail = SnapshotTail.newBuilder();
  private CRC32C crc = new CRC32C();
  private int file;
  private long offset;
  private Disk.@Nullable File open;

  public DepartingSnapshot(Disk disk, String directory) throws IOException {
    this.disk = disk;
    this.directory = directory;
    this.files = SnapshotFiles.list(disk, directory);
    files.forEach(each -> sizes.put(each.getName(), each.getBytes()));
  }

  /// Excludes from the transfer the file prefixes that the receiver already has. It compares
  /// digests, because each member numbers its files independently, so equal names do not imply
  /// equal content.
  public void skipRetainedPrefixes(List<RetainedFile> retained) throws IOException {
    for (RetainedFile theirs : retained) {
      if (theirs.getBytes() > 0 && theirs.getBytes() <= sizes.getOrDefault(theirs.getName(), 0L)) {
        try (Disk.File own = disk.open(directory + "/" + theirs.getName())) {
          FilePrefix prefix = FilePrefix.read(own, theirs.getBytes());
          if (prefix.sha256().equals(theirs.getSha256())) {
            skipped.put(theirs.getName(), prefix);
          }
        }
      }
    }
  }

  /// The file list for the transfer's header.
  public List<SnapshotFile> files() {
    return files.stream()
        .map(each -> each.toBuilder().setRetainedSha256(skippedPrefixOf(each).sha256()).build())
        .toList();
  }

  private FilePrefix skippedPrefixOf(SnapshotFile whole) {
    return skipped.getOrDefault(whole.getName(), FilePrefix.none());
  }

  public long bytes() {
    return files.stream().mapToLong(SnapshotFile::getBytes).sum();
  }

  public boolean hasNext() {
    return file < files.size();
  }

  /// Reads the next chunk. A file that is empty or fully retained yields one empty chunk.
  public SnapshotData next(int bytesMax) throws IOException {
    SnapshotFile current = files.get(file);
    if (open == null) {
      open = disk.open(directory + "/" + current.getName());
      offset = skippedPrefixOf(current).bytes();
      crc = skippedPrefixOf(current).crc();
    }
    int length = (int) Math.min(bytesMax, current.getBytes() - offset);
    ByteBuffer bytes = SnapshotFiles.read(open, offset, length);
    crc.update(bytes.duplicate());
    SnapshotData chunk =
        SnapshotData.newBuilder()
            .setFile(file)
            .setOffset(offset)
            .setCrc32C(SnapshotFiles.crc32c(bytes.duplicate()))
            .setData(UnsafeByteOperations.unsafeWrap(bytes))
            .build();
    offset += length;
    if (offset == current.getBytes()) {
      tail.addCrc32C((int) crc.getValue());
      close();
      file++;
    }
    return chunk;
  }

  public SnapshotTail checksumTrailer() {
    return tail.build();
  }

  public void close() {
    SnapshotFiles.closeQuietly(open);
    open = null;
  }
}
