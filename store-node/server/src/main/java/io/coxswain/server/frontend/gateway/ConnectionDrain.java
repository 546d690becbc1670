package io.coxswain.server.frontend.gateway;

import io.coxswain.server.base.grpc.GrpcConnection;
import io.coxswain.server.frontend.gateway.http.Http1;
import io.netty.channel.Channel;

/// Closes a client's connection without failing a request.
final class ConnectionDrain {
  private ConnectionDrain() {}

  /// Starts the drain. The client sends new requests on a new connection, and this one closes after
  /// its last response. May be called from any thread.
  static void start(Channel connection) {
    if (connection.isRegistered()) {
      connection
          .eventLoop()
          .execute(() -> {
            GrpcConnection.goAway(connection, "this member is sick");
            Http1.drain(connection);
          });
    }
  }
}
