package io.coxswain.server.gateway.limits;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;
import org.jspecify.annotations.Nullable;

/// Books the head of an HTTP/1.1 request, as [StreamLimit] books that of a stream: a watch or a lock keeps it for as long as it lasts. It stays booked
/// until the client has read the response or disconnected. On the connection's loop only.
public final class HeldRequest {
  private final ConnectionLimit connections;
  private final Channel connection;
  private StreamBudget.@Nullable Slot slot;

  public HeldRequest(ConnectionLimit connections, Channel connection) {
    this.connections = connections;
    this.connection = connection;
    var _ = connection.closeFuture().addListener(_ -> release());
  }

  /// @return false if there is no room for it
  public boolean admits(HttpRequest head) {
    release();
    if (connection.isOpen()) {
      slot =
          connections
              .calls()
              .open(
                  connection,
                  head.headers()::get,
                  () -> {
                    var _ = connection.close();
                  });
    }
    return admitsMore(StreamLimit.bytesOf(head.headers()) + head.uri().length());
  }

  /// Adds something that is kept with the head. What fits into the connection's own room is free.
  public boolean admitsMore(long bytes) {
    long beyond = bytes - StreamLimit.FIRST_BYTES;
    if (beyond <= 0) {
      return true;
    }
    return slot != null && slot.tryGrow(beyond);
  }

  public void release() {
    if (slot != null) {
      slot.close();
      slot = null;
    }
  }
}
