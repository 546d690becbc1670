package io.coxswain.server.base.disk;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/// A disk that measures the duration of WAL writes. The WAL writer measures the fsyncs.
public final class TimedLogDisk extends ForwardingDisk {
  private final Clock clock;
  private final LongConsumer writeNanos;

  /// @param writeNanos receives the duration of each write, on the writing thread
  public TimedLogDisk(Disk disk, Clock clock, LongConsumer writeNanos) {
    super(disk);
    this.clock = clock;
    this.writeNanos = writeNanos;
  }

  @Override
  File wrap(String path, File file) {
    return path.startsWith(DataLayout.WAL + "/") ? new TimedFile(file) : file;
  }

  private final class TimedFile extends ForwardingFile {
    TimedFile(File file) {
      super(file);
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      long start = clock.nanoTime();
      file.write(position, bytes);
      writeNanos.accept(clock.nanoTime() - start);
    }
  }
}
