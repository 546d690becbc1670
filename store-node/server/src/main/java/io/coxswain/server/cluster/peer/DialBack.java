package io.coxswain.server.cluster.peer;

import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Dials the IP address from which a member has connected, as a fallback while the link to that
/// member is down.
///
/// After a pod restarts, DNS caches serve its old address, or none, for up to 30 s. The caller's
/// address may belong to a NAT gateway instead of the member. So this dial does not replace the
/// dial by name but runs in parallel with it, and its failure proves nothing about the member. Runs
/// on the link's event loop.
final class DialBack {
  /// The delay before dialing the caller's IP address. The dial by host name gets this head start,
  /// so that a second connection is rarely opened when DNS works. RFC 8305 suggests this value.
  private static final Duration HEAD_START = Duration.ofMillis(250);

  private final EventLoop loop;
  private final Supplier<Optional<InetAddress>> caller;
  private final Function<InetAddress, LinkConnection> dial;
  private @Nullable Future<?> scheduled;
  private @Nullable LinkConnection connection;

  /// @param caller supplies the address to dial, if there is one
  /// @param dial opens a connection that reports its events to the link
  DialBack(
      EventLoop loop,
      Supplier<Optional<InetAddress>> caller,
      Function<InetAddress, LinkConnection> dial) {
    this.loop = loop;
    this.caller = caller;
    this.dial = dial;
  }

  /// Schedules a dial. It is skipped if a dial to the same address is in progress by then.
  void start() {
    if (scheduled == null) {
      scheduled = loop.schedule(this::dialNow, HEAD_START.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void dialNow() {
    scheduled = null;
    Optional<InetAddress> address = caller.get();
    if (connection == null || !connection.pinnedAddress().equals(address)) {
      closeConnection();
      connection = address.map(dial).orElse(null);
    }
  }

  boolean ownsConnection(LinkConnection other) {
    return connection == other;
  }

  /// Transfers ownership of the connection to the link.
  void detachConnection() {
    connection = null;
  }

  /// Closes the connection if it has received nothing for longer than `silence`.
  void closeIfSilent(long nowNanos, Duration silence) {
    if (connection != null && connection.responseOverdueNanos(nowNanos, true) > silence.toNanos()) {
      closeConnection();
    }
  }

  /// Closes the connection, but does not cancel a scheduled dial.
  void closeConnection() {
    LinkConnection last = connection;
    connection = null;
    if (last != null) {
      last.close();
    }
  }

  void stop() {
    if (scheduled != null) {
      scheduled.cancel(false);
      scheduled = null;
    }
    closeConnection();
  }
}
