package io.coxswain.server.frontend.gateway;

import io.coxswain.server.base.grpc.GrpcConnection;
import io.coxswain.server.frontend.gateway.http.Http1;
import io.netty.channel.Channel;

/// Closes a client's connection gracefully.
final class ConnectionDrain {
  private ConnectionDrain() {}

  /// Starts the drain. The client sends new requests on a new connection, and this one closes after
  /// its last response. May be called from any thread.
  ///
  /// @param evenIfIdle whether an idle HTTP/1.1 connection is closed too. That fails a request that is
  ///     on its way, because HTTP/1.1 has no signal like `GOAWAY`.
  static void start(Channel connection, boolean evenIfIdle) {
    if (connection.isRegistered()) {
      connection
          .eventLoop()
          .execute(() -> {
            GrpcConnection.goAway(connection, "this member is sick");
            Http1.drain(connection, evenIfIdle);
          });
    }
  }
}
