package io.coxswain.server.frontend.gateway.limits;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Resets HTTP/2 streams in the transport, bypassing gRPC's API.
public final class StreamResets {
  private static final Logger LOG = LoggerFactory.getLogger(StreamResets.class);

  private StreamResets() {}

  /// Resets a stream if it is still open. gRPC sees a cancellation by the client. Must be called on
  /// the connection's event loop.
  ///
  /// @param reason the error code to send; etcd's clients resume their watches after
  ///     `INTERNAL_ERROR`
  public static void reset(
      Http2ConnectionHandler h2, ChannelHandlerContext context, int streamId, Http2Error reason) {
    if (h2.connection().stream(streamId) == null) {
      return;
    }
    try {
      h2.decoder()
          .frameListener()
          .onRstStreamRead(
              context,
              streamId,
              (reason == Http2Error.NO_ERROR ? Http2Error.CANCEL : reason).code());
    } catch (Http2Exception abuse) {
      LOG.debug("gRPC counted a stream reset by the server against the client's limit", abuse);
    }
    var _ = h2.resetStream(context, streamId, reason.code(), context.newPromise());
    h2.flush(context);
  }
}
