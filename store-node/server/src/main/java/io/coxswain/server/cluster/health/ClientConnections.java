package io.coxswain.server.cluster.health;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The client side of this member, as the health checks need it. No method blocks or needs a client
/// event loop to return.
public interface ClientConnections {
  /// The client side of a member that has no client ports.
  ClientConnections NONE =
      new ClientConnections() {
        @Override
        public CompletableFuture<?> probeLoops() {
          return CompletableFuture.completedFuture(null);
        }

        @Override
        public Map<String, Integer> countByHost() {
          return Map.of();
        }

        @Override
        public void evict(Set<String> hosts, boolean reset) {}
      };

  /// Returns a future that completes when every client event loop has run a task.
  CompletableFuture<?> probeLoops();

  /// Counts the connections of etcd's Go client by IP address. Leaves out loopback addresses, and
  /// hosts from which another gRPC client is connected.
  Map<String, Integer> countByHost();

  /// Closes the Go clients' connections from these hosts, and refuses new gRPC connections from them
  /// until the next call.
  ///
  /// @param reset whether to close them abruptly, which fails the writes in flight
  void evict(Set<String> hosts, boolean reset);
}
