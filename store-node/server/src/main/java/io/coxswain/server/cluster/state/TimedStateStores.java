package io.coxswain.server.cluster.state;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.StateStore;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Opens state stores that measure their commit latency, because a stalled store delays all of the
/// member's writes.
///
/// @param observer called on the thread that ran the operation
public record TimedStateStores(StateStore.Opener stores, Clock clock, StateStoreObserver observer)
    implements StateStore.Opener {

  @Override
  public StateStore open(String directory) throws IOException {
    return new Timed(stores.open(directory), clock, observer);
  }

  @Override
  public void verify(String directory) throws IOException {
    stores.verify(directory);
  }

  /// Receives the measurements.
  ///
  /// @param commitNanos receives the duration of each batch commit
  /// @param copyNanos receives the duration of each checkpoint
  /// @param openViews the number of open views
  public record StateStoreObserver(
      LongConsumer commitNanos, LongConsumer copyNanos, AtomicLong openViews) {}

  private record Timed(StateStore store, Clock clock, StateStoreObserver observer)
      implements StateStore {
    @Override
    public void write(Batch batch) throws IOException {
      long start = clock.nanoTime();
      store.write(batch);
      observer.commitNanos.accept(clock.nanoTime() - start);
    }

    @Override
    public Batch newBatch() {
      return store.newBatch();
    }

    @Override
    public byte @Nullable [] get(Family family, byte[] key) throws IOException {
      return store.get(family, key);
    }

    @Override
    public View view() {
      return new CountedView(store.view(), observer.openViews);
    }

    @Override
    public void flush() throws IOException {
      store.flush();
    }

    @Override
    public void checkpoint(String directory) throws IOException {
      long start = clock.nanoTime();
      store.checkpoint(directory);
      observer.copyNanos.accept(clock.nanoTime() - start);
    }

    @Override
    public long sizeBytes() {
      return store.sizeBytes();
    }

    @Override
    public long unflushedBytes() {
      return store.unflushedBytes();
    }

    @Override
    public void compact() throws IOException {
      store.compact();
    }

    @Override
    public void allowCompactions(long bytes) throws IOException {
      store.allowCompactions(bytes);
    }

    @Override
    public void close() throws IOException {
      store.close();
    }
  }

  private static final class CountedView implements StateStore.View {
    private final StateStore.View view;
    private final AtomicLong open;
    private boolean closed;

    CountedView(StateStore.View view, AtomicLong open) {
      this.view = view;
      this.open = open;
      open.incrementAndGet();
    }

    @Override
    public byte @Nullable [] get(StateStore.Family family, byte[] key) throws IOException {
      return view.get(family, key);
    }

    @Override
    public StateStore.Cursor scan(StateStore.Family family, byte[] from, Optional<byte[]> to) {
      return view.scan(family, from, to);
    }

    @Override
    public StateStore.Cursor scanUncached(
        StateStore.Family family, byte[] from, Optional<byte[]> to) {
      return view.scanUncached(family, from, to);
    }

    @Override
    public void close() {
      if (!closed) {
        closed = true;
        open.decrementAndGet();
      }
      view.close();
    }
  }
}
