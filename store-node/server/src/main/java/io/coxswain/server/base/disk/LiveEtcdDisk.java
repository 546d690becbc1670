package io.coxswain.server.base.disk;

import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;

/// A read-only view of a directory that a running etcd writes to.
///
/// A WAL segment appears as it was when it was first read. Otherwise a reader could find new
/// records after the point that it took for the end of the WAL, and report corruption.
public final class LiveEtcdDisk extends ForwardingDisk {
  private static final int SCAN_BYTES = 1 << 16;

  public LiveEtcdDisk(Disk disk) {
    super(disk);
  }

  @Override
  File wrap(String path, File file) {
    return new LiveFile(file, path.endsWith(".wal"));
  }

  private static final class LiveFile implements File {
    private static final long UNKNOWN = -1;

    private final File file;

    /// The offset from which the file reads as zeros.
    private long end;

    LiveFile(File file, boolean segment) {
      this.file = file;
      this.end = segment ? UNKNOWN : Long.MAX_VALUE;
    }

    @Override
    public int read(long position, ByteBuffer into) throws IOException {
      if (end == UNKNOWN) {
        end = findEndOfData();
      }
      int start = into.position();
      int count = file.read(position, into);
      for (long at = Math.max(0, end - position); at < count; at++) {
        into.put(start + (int) at, (byte) 0);
      }
      return count;
    }

    /// Returns the offset after the last non-zero byte. The file size cannot be used, because etcd
    /// preallocates its segments.
    private long findEndOfData() throws IOException {
      ByteBuffer block = ByteBuffer.allocate(SCAN_BYTES);
      for (long from = file.size() / SCAN_BYTES * SCAN_BYTES; from >= 0; from -= SCAN_BYTES) {
        for (int count = file.read(from, block.clear()); count > 0; count--) {
          if (block.get(count - 1) != 0) {
            return from + count;
          }
        }
      }
      return 0;
    }

    @Override
    public boolean hasOtherWriter() {
      return true;
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      throw new IOException("the files of a running etcd must not be written");
    }

    @Override
    public void sync() {}

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
