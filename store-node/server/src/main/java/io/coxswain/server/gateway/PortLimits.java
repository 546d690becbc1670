package io.coxswain.server.gateway;

import io.coxswain.server.config.BrowserAccess;
import java.time.Duration;

/// Limits of one connection: etcd's `--max-concurrent-streams`, `--grpc-keepalive-*` and `--enable-grpc-gateway`.
///
/// @param concurrentStreamsMax calls at once on one connection
/// @param keepAliveMinTime clients that ping more often are disconnected
/// @param keepAliveInterval silence after which the server pings; zero: never
/// @param keepAliveTimeout how long it waits for the answer
/// @param json whether the API is served as JSON, too
public record PortLimits(
    int concurrentStreamsMax,
    Duration keepAliveMinTime,
    Duration keepAliveInterval,
    Duration keepAliveTimeout,
    boolean json,
    BrowserAccess browsers) {
  /// etcd's defaults.
  public static final PortLimits DEFAULT =
      new PortLimits(
          Integer.MAX_VALUE,
          Duration.ofSeconds(5),
          Duration.ofHours(2),
          Duration.ofSeconds(20),
          true,
          BrowserAccess.ANY);

  public PortLimits {
    if (concurrentStreamsMax < 1) {
      throw new IllegalArgumentException(
          "concurrentStreamsMax must be >= 1, was " + concurrentStreamsMax);
    }
  }
}
