package io.coxswain.harness;

import io.coxswain.harness.LinkRules.Rule;
import io.coxswain.harness.LinkRules.Way;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;

/// One connection through a [Relay]: two directions, each with a reader that stamps what came and a writer that
/// lets it go when its time has come. Order is kept.
final class RelayedConnection implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 << 10;

  /// Chunks on their way, per direction; a reader waits while there are more.
  private static final int CHUNKS_MAX = 4096;

  private final Socket dialled;
  private final Socket onward;
  private final LinkRules rules;
  private final Way there;
  private final Way back;
  private final CountDownLatch ended = new CountDownLatch(1);
  private final List<Thread> threads = new CopyOnWriteArrayList<>();

  RelayedConnection(Socket dialled, Socket onward, LinkRules rules, Way there, Way back) {
    this.dialled = dialled;
    this.onward = onward;
    this.rules = rules;
    this.there = there;
    this.back = back;
  }

  /// Carries bytes until one side ends the connection or it is reset.
  void run() throws InterruptedException {
    carry(dialled, onward, there);
    carry(onward, dialled, back);
    ended.await();
  }

  private void carry(Socket from, Socket to, Way way) {
    BlockingQueue<Chunk> underWay = new ArrayBlockingQueue<>(CHUNKS_MAX);
    threads.add(Thread.startVirtualThread(() -> guarded(() -> read(from, way, underWay))));
    threads.add(
        Thread.startVirtualThread(() -> {
          guarded(() -> write(to, way, underWay));
          ended.countDown();
        }));
  }

  private void read(Socket from, Way way, BlockingQueue<Chunk> underWay)
      throws InterruptedException {
    byte[] buffer = new byte[CHUNK_BYTES];
    int length;
    do {
      length = receive(from, buffer);
      byte[] bytes = Arrays.copyOf(buffer, Math.max(0, length));
      rules.damage(bytes);
      underWay.put(new Chunk(ByteBuffer.wrap(bytes), dueNanos(rules.of(way)), length < 0));
    } while (length >= 0);
  }

  /// A reset counts as the end of the stream, which travels behind the bytes before it.
  private static int receive(Socket from, byte[] buffer) {
    try {
      return from.getInputStream().read(buffer);
    } catch (IOException reset) {
      return -1;
    }
  }

  private void write(Socket to, Way way, BlockingQueue<Chunk> underWay)
      throws IOException, InterruptedException {
    WritableByteChannel out = Channels.newChannel(to.getOutputStream());
    long resets = rules.resets(way);
    while (true) {
      Chunk chunk = underWay.take();
      Thread.sleep(Duration.ofNanos(chunk.dueNanos() - System.nanoTime()));
      if (!rules.awaitOpen(way, resets)) {
        dialled.setSoLinger(true, 0);
        onward.setSoLinger(true, 0);
        return;
      }
      if (chunk.last()) {
        return;
      }
      out.write(chunk.bytes());
    }
  }

  private static long dueNanos(Rule rule) {
    long jitter =
        rule.jitterNanos() == 0 ? 0 : ThreadLocalRandom.current().nextLong(rule.jitterNanos());
    return System.nanoTime() + rule.delayNanos() + jitter;
  }

  private static void guarded(Step step) {
    try {
      step.run();
    } catch (IOException broken) {
      // The other side closed it; so do we.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    ended.countDown();
    threads.forEach(Thread::interrupt);
    try {
      dialled.close();
      onward.close();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  private record Chunk(ByteBuffer bytes, long dueNanos, boolean last) {}
}
