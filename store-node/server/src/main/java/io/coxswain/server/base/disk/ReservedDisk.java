package io.coxswain.server.base.disk;

import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.Randomness;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A disk that reserves space in a ballast file. When a write runs out of space, it deletes that
/// file and retries. So even on a full disk, the WAL can store the entries that a recovery needs:
/// those that raise or clear the NOSPACE alarm, and those for leader or membership changes. The
/// disk is thread-safe, but its files are not.
///
/// Incoming snapshots bypass this class, so that they cannot use up the reserve.
public final class ReservedDisk extends ForwardingDisk {
  private static final Logger LOG = LoggerFactory.getLogger(ReservedDisk.class);

  /// The maximum number of bytes that one call of [#grow()] adds.
  private static final int STEP_BYTES_MAX = 1 << 20;

  private final Randomness randomness;
  private final boolean enabled;
  private volatile long targetBytes;

  /// @param disk the underlying disk
  /// @param targetBytes the target size of the reserve; 0 for none
  public ReservedDisk(Disk disk, long targetBytes, Randomness randomness) {
    this(disk, targetBytes, randomness, true);
  }

  /// Returns a disk that never reserves space.
  public static ReservedDisk withoutReserve(Disk disk, Randomness randomness) {
    return new ReservedDisk(disk, 0, randomness, false);
  }

  private ReservedDisk(Disk disk, long targetBytes, Randomness randomness, boolean enabled) {
    super(disk);
    this.enabled = enabled;
    this.targetBytes = targetBytes;
    this.randomness = randomness;
  }

  /// Sets the target size of the reserve, after the disk has grown. The reserve file never shrinks.
  public void setTargetBytes(long bytes) {
    targetBytes = enabled ? bytes : 0;
  }

  /// Returns the current size of the reserve file.
  public synchronized long reservedBytes() throws IOException {
    if (!disk.exists(DataLayout.RESERVE)) {
      return 0;
    }
    try (File file = disk.open(DataLayout.RESERVE)) {
      return file.size();
    }
  }

  /// Returns how far the reserve is below its target size.
  public long missingBytes() throws IOException {
    return Math.max(0, targetBytes - reservedBytes());
  }

  /// Whether the free space covers a write that bypasses this class, plus the reserve's target
  /// size.
  public boolean hasSpaceFor(long bytes) throws IOException {
    return freeBytes() >= bytes + targetBytes;
  }

  /// Grows the reserve by one step if it is below its target. There is no fsync, so a power loss
  /// may shrink it again.
  public synchronized void grow() throws IOException {
    long missing = missingBytes();
    if (missing > 0) {
      disk.createDirectories(DataLayout.MEMBER);
      try (File file =
          disk.exists(DataLayout.RESERVE)
              ? disk.open(DataLayout.RESERVE)
              : disk.create(DataLayout.RESERVE)) {
        file.write(file.size(), randomBytes((int) Math.min(STEP_BYTES_MAX, missing)));
      }
    }
  }

  /// Returns random bytes, so that the file system cannot compress the reserve.
  private ByteBuffer randomBytes(int bytes) {
    ByteBuffer buffer = ByteBuffer.allocate(bytes);
    while (buffer.remaining() >= Long.BYTES) {
      buffer.putLong(randomness.nextLong());
    }
    return buffer.rewind();
  }

  /// Releases the reserve if the disk is nearly full. Some writes at startup bypass this class, and
  /// so cannot release it themselves when they run out of space.
  public void releaseIfNearlyFull() throws IOException {
    if (freeBytes() < reservedBytes()) {
      releaseReserve();
    }
  }

  /// Deletes the reserve file.
  ///
  /// @return whether any space was reserved
  synchronized boolean releaseReserve() throws IOException {
    long reserved = reservedBytes();
    if (reserved > 0) {
      disk.delete(DataLayout.RESERVE);
      LOG.atWarn()
          .addKeyValue("bytes", reserved)
          .log("the disk is full; using the space reserved for the WAL");
    }
    return reserved > 0;
  }

  @Override
  File wrap(String path, File file) {
    return new ReservedFile(file);
  }

  private final class ReservedFile extends ForwardingFile {
    ReservedFile(File file) {
      super(file);
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      int start = bytes.position();
      try {
        file.write(position, bytes);
      } catch (NoSpace full) {
        if (!releaseReserve()) {
          throw full;
        }
        file.write(position + bytes.position() - start, bytes);
      }
    }
  }
}
