package io.coxswain.server.frontend.gateway.limits;

import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.CallOrigin;
import io.coxswain.server.limits.memory.FairPool;
import io.coxswain.server.limits.memory.Holder;
import io.netty.channel.Channel;
import io.netty.util.AsciiString;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The memory of open calls on all ports: HTTP/2 streams, HTTP/1.1 requests and WebSockets. Thread-safe.
///
/// With authentication enabled, connections that have never presented valid credentials have a small pool of their own, and their calls end after
/// [#ANONYMOUS_LIFETIME].
public final class StreamBudget {
  /// The time limit of an unauthenticated call. It is long enough for a login or a probe on a busy
  /// member.
  static final Duration ANONYMOUS_LIFETIME = Duration.ofSeconds(15);

  private final Clock clock;
  private final FairPool streams;
  private final FairPool anonymousStreams;
  private final FairPool waitingCalls;
  private final Set<Slot> expiring = ConcurrentHashMap.newKeySet();

  /// @param clientBytes the memory for connections and their calls; the pools never use all of it,
  ///     so that new clients can connect
  StreamBudget(LongSupplier clientBytes, Clock clock) {
    this.clock = clock;
    this.streams = new FairPool(() -> poolCapacity(waitingCallPool(), clientBytes.getAsLong()));
    this.waitingCalls = new FairPool(() -> poolCapacity(streams, clientBytes.getAsLong()));
    this.anonymousStreams = new FairPool(() -> clientBytes.getAsLong() / 32);
  }

  /// Returns the capacity of the stream pool or the waiting-call pool, given the usage of the other
  /// pool. Each is guaranteed a quarter of `clientBytes`, and the two share a third quarter.
  private static long poolCapacity(FairPool other, long clientBytes) {
    return Math.clamp(clientBytes * 3 / 4 - other.used(), clientBytes / 4, clientBytes / 2);
  }

  public FairPool streamPool() {
    return streams;
  }

  public FairPool anonymousStreamPool() {
    return anonymousStreams;
  }

  /// Returns the pool for blocked Lock and Election calls. It is separate so that these calls
  /// cannot use up the memory that is needed for the `Unlock` call that they wait for.
  public FairPool waitingCallPool() {
    return waitingCalls;
  }

  long usedBytes() {
    return streams.used() + anonymousStreams.used() + waitingCalls.used();
  }

  /// Identifies the caller of a new call, and returns an empty memory reservation for the call.
  ///
  /// @param abort ends the call; runs on the connection's event loop
  Slot newCallReservation(
      Channel channel, Function<AsciiString, @Nullable CharSequence> headers, Runnable abort) {
    ClientConnection client = ClientConnection.of(channel);
    CharSequence token = client.findToken(headers);
    client.identifyUser(token);
    Slot slot = new Slot(channel, token, client.origin(), abort);
    if (slot.anonymous) {
      expiring.add(slot);
    }
    return slot;
  }

  /// Ends the anonymous calls that are too old.
  void tick() {
    long now = clock.nanoTime();
    for (Slot slot : List.copyOf(expiring)) {
      if (now - slot.openedNanos >= ANONYMOUS_LIFETIME.toNanos() && expiring.remove(slot)) {
        slot.evict();
      }
    }
  }

  /// The memory of one call. Used on the connection's event loop.
  final class Slot {
    private final Channel channel;
    private final @Nullable CharSequence token;
    private final Runnable abort;
    private final boolean anonymous;
    private final long openedNanos;
    private FairPool.Reservation reservation;
    private long bytes;
    private boolean closed;

    private Slot(Channel channel, @Nullable CharSequence token, CallOrigin origin, Runnable abort) {
      this.channel = channel;
      this.token = token;
      this.abort = abort;
      this.anonymous = origin.holder().equals(Holder.ANONYMOUS);
      this.openedNanos = anonymous ? clock.nanoTime() : 0;
      this.reservation =
          anonymous
              ? anonymousStreams.newReservation(origin.connection(), this::evict)
              : streams.newReservation(origin.holder(), this::evict);
    }

    boolean tryGrow(long more) {
      boolean admitted = more == 0 || reservation.tryResize(bytes + more);
      bytes += admitted ? more : 0;
      return admitted;
    }

    void close() {
      closed = true;
      if (bytes > 0) {
        reservation.release();
      }
      if (anonymous) {
        expiring.remove(this);
      }
    }

    private void evict() {
      channel
          .eventLoop()
          .execute(() -> {
            if (!closed && !(anonymous && tryChargeToUser())) {
              abort.run();
            }
          });
    }

    /// Charges an anonymous call to its user, if the user is known by now. The client may have
    /// logged in since the call began, or this member may have applied the login that issued its
    /// token.
    private boolean tryChargeToUser() {
      ClientConnection client = ClientConnection.of(channel);
      client.identifyUser(token);
      Holder holder = client.origin().holder();
      if (holder.equals(Holder.ANONYMOUS)) {
        return false;
      }
      reservation.release();
      reservation = streams.newReservation(holder, this::evict);
      return reservation.tryResize(bytes);
    }
  }
}
