package io.coxswain.server.frontend.api.watch;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Tracks the bytes sent on one stream that its client has not read yet, and charges them to
/// [Share#WATCHES]. Thread-safe.
///
/// - gRPC reports only when a stream has drained completely, so everything sent since the last
///   drain counts as unread.
/// - gRPC gives each message its own buffers, so a small message costs a whole buffer unless
///   [WatchCall] packs it with others.
/// - A large event is stored once for all streams. Each stream is charged only for the part that is
///   copied into its socket's buffers, which is almost nothing while the client's flow-control
///   window is closed.
public final class UnreadBytes {
  /// Once this many bytes are unread, the client is sent nothing until it has read them all.
  private static final long UNREAD_BYTES_MAX = 32 * 1024;

  private static final int BUFFER_BYTES = 4096;

  /// The object overhead of a small message that waits to be combined with others into one write.
  private static final int PACKED_BYTES = 64;

  /// The memory charged for a large event that waits for the client's flow-control window.
  private static final long WAITING_BYTES = 1024;

  private final ServerCallStreamObserver<?> client;
  private final Ledger memory;
  private final Clock clock;

  /// The call whose stream can be reset, or null for an in-process call.
  private final @Nullable WatchCall<?, ?> call;

  private final AtomicLong bytes = new AtomicLong();
  private final Queue<SharedEvent> large = new ConcurrentLinkedQueue<>();

  /// The extra charge, on top of [#bytes], for large events that may be in the socket's buffers.
  private final AtomicLong socketBytes = new AtomicLong();

  private volatile long sinceNanos;
  private volatile boolean awaited;

  /// Starts tracking the current call. Construct it in the gRPC handler, because it reads the
  /// call's context.
  public UnreadBytes(ServerCallStreamObserver<?> client, Ledger memory, Clock clock) {
    this.client = client;
    this.memory = memory;
    this.clock = clock;
    this.call = WatchCall.current();
    client.setOnReadyThreshold(1);
  }

  /// Whether more may be sent. If not, the next [#onDrained()] returns true.
  boolean canSendMore() {
    if (client.isReady()) {
      return true;
    }
    long waiting = bytes.get();
    if (0 < waiting && waiting < UNREAD_BYTES_MAX && large.isEmpty()) {
      return true;
    }
    awaited = true;
    return client.isReady(); // The stream may have drained before the flag was set.
  }

  /// Counts a message as unread. Call it after passing the message to gRPC, so that the memory is
  /// always released: here if the stream has already drained, and otherwise in [#onDrained()].
  void recordSent(int messageBytes, boolean packed) {
    charge(
        packed
            ? messageBytes + PACKED_BYTES
            : Math.ceilDiv(messageBytes + 1L, BUFFER_BYTES) * BUFFER_BYTES);
  }

  /// Charges for a message with large events, after it has been sent.
  void recordSent(List<SharedEvent> events) {
    events.forEach(event -> event.retain(memory));
    large.addAll(events);
    memory.reserve(Share.WATCHES, UNREAD_BYTES_MAX);
    socketBytes.addAndGet(UNREAD_BYTES_MAX);
    charge(WAITING_BYTES);
  }

  private void charge(long cost) {
    memory.reserve(Share.WATCHES, cost);
    if (bytes.getAndAdd(cost) == 0) {
      sinceNanos = clock.nanoTime();
    }
    if (client.isReady()) {
      releaseAll();
    }
  }

  /// Releases all charges, because the stream has drained or ended.
  ///
  /// @return whether a sender is waiting for the stream to become ready
  boolean onDrained() {
    releaseAll();
    boolean wanted = awaited;
    awaited = false;
    return wanted;
  }

  /// Returns how long data has been unread. If the stream is blocked by flow control, this also
  /// releases the memory that was reserved for its socket buffers. That is done here because the
  /// method is called when memory is short.
  long oldestUnreadNanos() {
    if (call != null && call.isBlockedByFlowControl()) {
      memory.release(Share.WATCHES, socketBytes.getAndSet(0));
    }
    return bytes.get() == 0 ? 0 : clock.nanoTime() - sinceNanos;
  }

  long totalBytes() {
    long sum = bytes.get() + socketBytes.get();
    for (SharedEvent event : large) {
      sum += event.bytes().size();
    }
    return sum;
  }

  void resetStream() {
    if (call != null) {
      call.reset();
    }
  }

  private void releaseAll() {
    for (SharedEvent next = large.poll(); next != null; next = large.poll()) {
      next.release(memory);
    }
    memory.release(Share.WATCHES, bytes.getAndSet(0) + socketBytes.getAndSet(0));
  }
}
