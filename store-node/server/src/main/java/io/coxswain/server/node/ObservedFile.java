package io.coxswain.server.node;

import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;

/// A file that calls an observer before each read. The observer can throw to abort the read. It is
/// called by one thread at a time.
record ObservedFile(Disk.File source, ObservedFile.Observer observer) implements Disk.File {
  interface Observer {
    void beforeRead(int bytes) throws IOException;
  }

  @Override
  public int read(long position, ByteBuffer into) throws IOException {
    synchronized (this) {
      observer.beforeRead(into.remaining());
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
