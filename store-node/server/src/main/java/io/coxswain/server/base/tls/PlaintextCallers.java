package io.coxswain.server.base.tls;

import io.coxswain.server.base.world.Clock;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Tracks the clients that use plaintext on a port that also accepts TLS, so that an administrator
/// knows whom disabling plaintext would affect. Thread-safe.
public final class PlaintextCallers {
  private static final int ADDRESSES_MAX = 32;

  /// How long a disconnected client is remembered. It is long enough to include hourly jobs.
  private static final long RETENTION_NANOS = Duration.ofMinutes(90).toNanos();

  private final Clock clock;
  private final Map<String, AddressActivity> byAddress = new ConcurrentHashMap<>();

  /// @param open the number of open connections
  /// @param lastNanos when a connection was last opened or closed
  private record AddressActivity(int open, long lastNanos) {}

  public PlaintextCallers(Clock clock) {
    this.clock = clock;
  }

  void track(Channel connection) {
    if (connection.remoteAddress() instanceof InetSocketAddress caller
        && caller.getAddress() != null) {
      String address = caller.getAddress().getHostAddress();
      adjustOpenCount(address, 1);
      var _ = connection.closeFuture().addListener(_ -> adjustOpenCount(address, -1));
    }
  }

  private void adjustOpenCount(String address, int delta) {
    long now = clock.nanoTime();
    byAddress.merge(
        address,
        new AddressActivity(delta, now),
        (seen, _) -> new AddressActivity(seen.open() + delta, now));
    byAddress.values().removeIf(seen -> isExpired(seen, now));
    if (byAddress.size() > ADDRESSES_MAX) {
      byAddress.entrySet().stream()
          .filter(entry -> entry.getValue().open() <= 0)
          .min(Comparator.comparingLong(entry -> entry.getValue().lastNanos()))
          .ifPresent(oldest -> byAddress.remove(oldest.getKey(), oldest.getValue()));
    }
  }

  private static boolean isExpired(AddressActivity seen, long now) {
    return seen.open() <= 0 && now - seen.lastNanos() >= RETENTION_NANOS;
  }

  /// Returns up to [#ADDRESSES_MAX] addresses of current and recent plaintext clients.
  public List<String> recentAddresses() {
    long now = clock.nanoTime();
    return byAddress.entrySet().stream()
        .filter(entry -> !isExpired(entry.getValue(), now))
        .map(Map.Entry::getKey)
        .sorted()
        .limit(ADDRESSES_MAX)
        .toList();
  }
}
