package io.coxswain.server.frontend.api.watch;

import com.google.common.collect.MapMaker;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;

/// A large event, encoded as a field of a `WatchResponse`. It is encoded, stored and accounted for
/// once, however many streams send it. Thread-safe.
public final class SharedEvent {
  /// The size from which an event is shared between streams. Smaller events are cheaper to copy
  /// into each message.
  private static final int LARGE_BYTES = 32 * 1024;

  private final ByteString bytes;
  private final AtomicInteger references = new AtomicInteger();

  private SharedEvent(Event event) {
    bytes =
        UnsafeByteOperations.unsafeWrap(
            WatchResponse.newBuilder().addEvents(event).build().toByteArray());
  }

  static boolean isLarge(Event event) {
    return event.getSerializedSize() >= LARGE_BYTES;
  }

  ByteString bytes() {
    return bytes;
  }

  /// Adds a reference, which [#release(Ledger)] drops. The first reference charges the event to
  /// [Share#WATCHES].
  void retain(Ledger memory) {
    if (references.getAndIncrement() == 0) {
      memory.reserve(Share.WATCHES, memory.plan().heapFootprint(bytes.size()));
    }
  }

  void release(Ledger memory) {
    if (references.decrementAndGet() == 0) {
      memory.release(Share.WATCHES, memory.plan().heapFootprint(bytes.size()));
    }
  }

  /// Caches the events that streams are still sending. The watch hub creates each event once, so
  /// they are looked up by identity.
  public static final class Pool {
    private final ConcurrentMap<Event, SharedEvent> known =
        new MapMaker().weakKeys().weakValues().makeMap();

    SharedEvent of(Event event) {
      return known.computeIfAbsent(event, SharedEvent::new);
    }
  }
}
