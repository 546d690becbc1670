package io.coxswain.server.disk;

import io.coxswain.server.world.Disk;
import io.coxswain.server.world.Randomness;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A disk that reserves space in a ballast file. When a write runs out of space, it deletes that
/// file and retries. So even on a full disk, the WAL can store the entries needed to recover:
/// raising and clearing the alarm, and leader or membership changes. The disk is thread-safe, but
/// its files are not.
///
/// Incoming snapshots bypass this class, so that they cannot use up the reserve.
public final class ReservedDisk extends ForwardingDisk {
  private static final Logger LOG = LoggerFactory.getLogger(ReservedDisk.class);

  /// The maximum number of bytes that one call of [#grow()] adds.
  private static final int STEP_BYTES_MAX = 1 << 20;

  private final Randomness randomness;
  private final boolean enabled;
  private volatile long wantedBytes;

  /// @param disk the underlying disk
  /// @param wantedBytes the target size of the reserve; 0 for none
  public ReservedDisk(Disk disk, long wantedBytes, Randomness randomness) {
    this(disk, wantedBytes, randomness, true);
  }

  /// Returns a disk that never reserves space.
  public static ReservedDisk withoutReserve(Disk disk, Randomness randomness) {
    return new ReservedDisk(disk, 0, randomness, false);
  }

  private ReservedDisk(Disk disk, long wantedBytes, Randomness randomness, boolean enabled) {
    super(disk);
    this.enabled = enabled;
    this.wantedBytes = wantedBytes;
    this.randomness = randomness;
  }

  /// Sets the target size of the reserve, after the disk has grown. The reserve file never shrinks.
  public void want(long bytes) {
    wantedBytes = enabled ? bytes : 0;
  }

  /// Returns the current size of the reserve file.
  synchronized long heldBytes() throws IOException {
    if (!disk.exists(DataLayout.RESERVE)) {
      return 0;
    }
    try (File file = disk.open(DataLayout.RESERVE)) {
      return file.size();
    }
  }

  /// Returns how far the reserve is below its target size.
  public long missingBytes() throws IOException {
    return Math.max(0, wantedBytes - heldBytes());
  }

  /// Whether the free space covers a write that bypasses this class, plus the reserve's target
  /// size.
  public boolean hasRoomFor(long bytes) throws IOException {
    return freeBytes() >= bytes + wantedBytes;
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
        file.write(file.size(), filling((int) Math.min(STEP_BYTES_MAX, missing)));
      }
    }
  }

  /// Returns random bytes, so that the file system cannot compress the reserve.
  private ByteBuffer filling(int bytes) {
    ByteBuffer filling = ByteBuffer.allocate(bytes);
    while (filling.remaining() >= Long.BYTES) {
      filling.putLong(randomness.nextLong());
    }
    return filling.rewind();
  }

  /// Releases the reserve if the disk is nearly full, because some startup writes bypass this
  /// class.
  public void makeRoomToStart() throws IOException {
    if (freeBytes() < heldBytes()) {
      letGo();
    }
  }

  /// Deletes the reserve file.
  ///
  /// @return whether any space was reserved
  synchronized boolean letGo() throws IOException {
    long held = heldBytes();
    if (held > 0) {
      disk.delete(DataLayout.RESERVE);
      LOG.atWarn()
          .addKeyValue("bytes", held)
          .log("the disk is full; using the space reserved for the WAL");
    }
    return held > 0;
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
        if (!letGo()) {
          throw full;
        }
        file.write(position + bytes.position() - start, bytes);
      }
    }
  }
}
