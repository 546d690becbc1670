package io.coxswain.server.api.watch;

import io.coxswain.server.memory.Ledger;
import io.coxswain.server.memory.Share;
import io.coxswain.server.world.Clock;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Bytes sent on one stream that its client has not taken yet, booked in [Share#WATCHES]. Thread-safe.
///
/// gRPC tells when nothing waits any more; between two such moments everything sent counts. It puts every message into buffers of its
/// own, so a small one costs a whole buffer, unless [WatchCall] packs it with others. Large events lie in memory once for all streams; each costs its stream what of it lies in
/// the socket's buffers, and nearly nothing while the client's window is closed.
public final class UnreadBytes {
  /// So much may wait for a client that reads slowly; then it is sent nothing until it has taken all.
  private static final long FEW = 32 * 1024;

  private static final int BUFFER_BYTES = 4096;

  /// The objects around a message that waits to be packed.
  private static final int PACKED_BYTES = 64;

  /// A large event that waits for its client's window.
  private static final long WAITING_BYTES = 1024;

  private final ServerCallStreamObserver<?> client;
  private final Ledger memory;
  private final Clock clock;

  /// Null where the client can't be cut off: its call came from inside the process.
  private final @Nullable WatchCall<?, ?> call;

  private final AtomicLong bytes = new AtomicLong();
  private final Queue<SharedEvent> large = new ConcurrentLinkedQueue<>();

  /// What large events take beside [#bytes] while they may lie in the socket's buffers.
  private final AtomicLong socketBytes = new AtomicLong();

  private volatile long sinceNanos;
  private volatile boolean awaited;

  /// To be made while the call is being opened.
  public UnreadBytes(ServerCallStreamObserver<?> client, Ledger memory, Clock clock) {
    this.client = client;
    this.memory = memory;
    this.clock = clock;
    this.call = WatchCall.current();
    client.setOnReadyThreshold(1);
  }

  /// Whether more may be sent. If not, [#taken()] will say that somebody waits.
  boolean areFew() {
    if (client.isReady()) {
      return true;
    }
    long waiting = bytes.get();
    if (0 < waiting && waiting < FEW && large.isEmpty()) {
      return true;
    }
    awaited = true;
    return client.isReady(); // it may have become so meanwhile
  }

  /// Books a message after it was handed to gRPC: then whatever gRPC says of it comes later, or is seen here.
  void sent(int messageBytes, boolean packed) {
    book(
        packed
            ? messageBytes + PACKED_BYTES
            : Math.ceilDiv(messageBytes + 1L, BUFFER_BYTES) * BUFFER_BYTES);
  }

  /// The same for a message that ends with large events.
  void sent(List<SharedEvent> events) {
    events.forEach(event -> event.hold(memory));
    large.addAll(events);
    memory.take(Share.WATCHES, FEW);
    socketBytes.addAndGet(FEW);
    book(WAITING_BYTES);
  }

  private void book(long booked) {
    memory.take(Share.WATCHES, booked);
    if (bytes.getAndAdd(booked) == 0) {
      sinceNanos = clock.nanoTime();
    }
    if (client.isReady()) {
      giveBack();
    }
  }

  /// Nothing waits for the client any more.
  ///
  /// @return whether somebody wanted to know
  boolean taken() {
    giveBack();
    boolean wanted = awaited;
    awaited = false;
    return wanted;
  }

  /// For how long something has waited for the client. Whoever asks is short of memory: what costs less by now is given back.
  long waitingNanos() {
    if (call != null && call.waitsForItsClient()) {
      memory.giveBack(Share.WATCHES, socketBytes.getAndSet(0));
    }
    return bytes.get() == 0 ? 0 : clock.nanoTime() - sinceNanos;
  }

  long total() {
    long sum = bytes.get() + socketBytes.get();
    for (SharedEvent event : large) {
      sum += event.bytes().size();
    }
    return sum;
  }

  void cutOff() {
    if (call != null) {
      call.reset();
    }
  }

  private void giveBack() {
    for (SharedEvent next = large.poll(); next != null; next = large.poll()) {
      next.letGo(memory);
    }
    memory.giveBack(Share.WATCHES, bytes.getAndSet(0) + socketBytes.getAndSet(0));
  }
}
