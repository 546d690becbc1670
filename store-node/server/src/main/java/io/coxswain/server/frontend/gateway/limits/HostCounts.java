package io.coxswain.server.frontend.gateway.limits;

import io.coxswain.server.frontend.gateway.limits.ClientConnection.Library;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Counts the gRPC connections of each remote host. Thread-safe.
final class HostCounts {
  private final Map<String, Integer> go = new HashMap<>();
  private final Map<String, Integer> other = new HashMap<>();
  private @Nullable Map<String, Integer> goOnly;

  /// Records that a connection has changed its library. A closed connection has `UNKNOWN`.
  synchronized void move(String host, Library from, Library to) {
    if (!host.equals(ClientConnection.LOCAL_HOST)) {
      add(host, from, -1);
      add(host, to, 1);
      goOnly = null;
    }
  }

  private void add(String host, Library library, int change) {
    if (library != Library.UNKNOWN) {
      Map<String, Integer> counts = library == Library.ETCD_GO ? go : other;
      counts.merge(host, change, Integer::sum);
      counts.remove(host, 0);
    }
  }

  /// The counts of the hosts whose only gRPC clients are etcd's Go client. It returns the same
  /// object until a count changes.
  synchronized Map<String, Integer> goOnlyHosts() {
    if (goOnly == null) {
      Map<String, Integer> counts = new HashMap<>(go);
      counts.keySet().removeAll(other.keySet());
      goOnly = Map.copyOf(counts);
    }
    return goOnly;
  }
}
