package io.coxswain.server.node;

import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.monitor.DiskSpaceMonitor;
import io.coxswain.server.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;

/// A snapshot file that is restored onto a disk which a member is using. Reading it fails before the restore takes the space that the member needs.
final class StagingSpace implements Disk.File {
  private static final long CHECKED_EVERY_BYTES = 1 << 20;
  private static final int MIB = 1 << 20;

  private final Disk.File source;
  private final Disk disk;
  private final long keptBytes;
  private long uncheckedBytes;

  /// @throws StoreFault `RESTORE_REFUSED` if the disk has no room for data of the file's size
  StagingSpace(Disk.File source, Disk disk) throws IOException {
    this.source = source;
    this.disk = disk;
    // The member raises NOSPACE below one margin. The second is for data that neither process has
    // flushed yet.
    this.keptBytes = 2 * DiskSpaceMonitor.Margin.of(disk.capacityBytes()).bytes();
    require(source.size());
  }

  private void require(long bytes) throws IOException {
    long free = disk.freeBytes();
    if (free - bytes < keptBytes) {
      throw new StoreFault(
          FaultCode.RESTORE_REFUSED,
          "The snapshot of %d MiB cannot be staged".formatted(Math.ceilDiv(source.size(), MIB)),
          "the volume has %d MiB free, of which the member needs %d MiB"
              .formatted(free / MIB, keptBytes / MIB),
          "Enlarge the volume, or delete the data that earlier restores left in replaced/.");
    }
  }

  @Override
  public int read(long position, ByteBuffer into) throws IOException {
    uncheckedBytes += into.remaining();
    if (uncheckedBytes >= CHECKED_EVERY_BYTES) {
      uncheckedBytes = 0;
      require(0);
    }
    return source.read(position, into);
  }

  @Override
  public long size() throws IOException {
    return source.size();
  }

  @Override
  public void write(long position, ByteBuffer bytes) throws IOException {
    source.write(position, bytes);
  }

  @Override
  public void sync() throws IOException {
    source.sync();
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
