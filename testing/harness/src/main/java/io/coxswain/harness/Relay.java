package io.coxswain.harness;

import io.coxswain.harness.LinkRules.Way;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A TCP relay for the traffic between members. Each direction of a connection follows its rule in [LinkRules].
public final class Relay implements AutoCloseable {
  static final int CONNECT_MILLIS_MAX = 5_000;

  /// Decides where an accepted connection goes.
  interface Route {
    /// Connects `onward`, and returns the direction from the dialer to its target.
    Way connect(SocketChannel dialled, SocketChannel onward)
        throws IOException, InterruptedException;
  }

  private final ServerSocketChannel listener;
  private final LinkRules rules;
  private final Route route;
  private final Set<RelayedConnection> connections = ConcurrentHashMap.newKeySet();

  Relay(InetSocketAddress address, LinkRules rules, Route route) throws IOException {
    this.rules = rules;
    this.route = route;
    listener = ServerSocketChannel.open().bind(address, 64);
    Thread.ofVirtual().name("relay-" + port()).start(this::accept);
  }

  /// A second address for a port on loopback, without faults.
  public static Relay to(int port) throws IOException {
    return to("target", port, new LinkRules(), new Dialers(Map::of));
  }

  /// A relay in front of one member's peer port on loopback. [Dialers] tells which member opened a connection.
  static Relay to(String target, int targetPort, LinkRules rules, Dialers dialers)
      throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    return new Relay(
        new InetSocketAddress(loopback, 0),
        rules,
        (dialled, onward) -> {
          String from = dialers.of(dialled.socket().getPort());
          onward.socket().connect(new InetSocketAddress(loopback, targetPort), CONNECT_MILLIS_MAX);
          return new Way(from, target);
        });
  }

  /// Where the other members are told to find the target.
  public int port() {
    return listener.socket().getLocalPort();
  }

  private void accept() {
    while (listener.isOpen()) {
      try {
        SocketChannel dialled = listener.accept();
        Thread.ofVirtual().start(() -> relay(dialled));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void relay(SocketChannel dialled) {
    try (dialled;
        SocketChannel onward = SocketChannel.open()) {
      // Nagle's algorithm would add a delay of its own to small messages.
      dialled.setOption(StandardSocketOptions.TCP_NODELAY, true);
      onward.setOption(StandardSocketOptions.TCP_NODELAY, true);
      Way there = route.connect(dialled, onward);
      try (RelayedConnection connection =
          new RelayedConnection(
              dialled.socket(), onward.socket(), rules, there, new Way(there.to(), there.from()))) {
        connections.add(connection);
        connection.run();
        connections.remove(connection);
      }
    } catch (IOException ended) {
      // Closing both ends tells both sides.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } finally {
      connections.forEach(RelayedConnection::close);
    }
  }
}
