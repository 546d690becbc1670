package io.coxswain.server.sim;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Paths that drop full-size packets. As with TCP, a dropped message blocks its connection until the sender dials again.
public final class PathMtu {

  private static final int PACKET_BYTES_MAX = 1400;
  private static final long REDIAL_NANOS = 5_000_000_000L;

  private final SimulatedWorld world;
  private final Set<List<String>> wrong = new HashSet<>();
  private final Map<List<String>, Long> blockedUntilNanos = new HashMap<>();

  PathMtu(SimulatedWorld world) {
    this.world = world;
  }

  public void dropLargePackets(String from, String to) {
    wrong.add(List.of(from, to));
  }

  /// Whether a message of this size arrives on a new connection.
  public boolean fits(String from, String to, int bytes) {
    return bytes <= PACKET_BYTES_MAX || !wrong.contains(List.of(from, to));
  }

  /// Whether a message of this size arrives on the connection for entries.
  public boolean passes(String from, String to, int bytes) {
    if (wrong.isEmpty()) {
      return true;
    }
    List<String> path = List.of(from, to);
    if (blockedUntilNanos.getOrDefault(path, Long.MIN_VALUE) > world.nowNanos()) {
      return false;
    }
    if (!fits(from, to, bytes)) {
      blockedUntilNanos.put(path, world.nowNanos() + REDIAL_NANOS);
      return false;
    }
    return true;
  }

  void heal() {
    wrong.clear();
    blockedUntilNanos.clear();
  }
}
