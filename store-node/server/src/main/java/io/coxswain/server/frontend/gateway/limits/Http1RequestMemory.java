package io.coxswain.server.frontend.gateway.limits;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;
import org.jspecify.annotations.Nullable;

/// Reserves memory for the headers of an HTTP/1.1 request, as [StreamLimit] does for a stream,
/// because a watch or lock request keeps them for a long time. The reservation lasts until the
/// client has read the response or disconnected. Used only on the connection's event loop.
public final class Http1RequestMemory {
  private final ConnectionLimit connections;
  private final Channel connection;
  private StreamBudget.@Nullable Slot slot;

  public Http1RequestMemory(ConnectionLimit connections, Channel connection) {
    this.connections = connections;
    this.connection = connection;
    var _ = connection.closeFuture().addListener(_ -> release());
  }

  /// @return false if there is no memory for the request
  public boolean tryReserve(HttpRequest head) {
    release();
    if (connection.isOpen()) {
      slot =
          connections
              .streamBudget()
              .newCallReservation(
                  connection,
                  head.headers()::get,
                  () -> {
                    var _ = connection.close();
                  });
    }
    return tryReserveMore(StreamLimit.estimateStreamBytes(head.headers()) + head.uri().length());
  }

  /// Adds to the request's reservation, or returns false. The first [StreamLimit#FIRST_BYTES] are
  /// covered by the connection's fixed cost.
  public boolean tryReserveMore(long bytes) {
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
