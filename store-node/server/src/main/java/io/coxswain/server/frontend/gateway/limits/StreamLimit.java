package io.coxswain.server.frontend.gateway.limits;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Map;

/// Rejects HTTP/2 streams for which there is no memory. Each stream keeps its headers until it
/// ends, and HTTP/2's settings limit only the number of streams, which etcd leaves unlimited.
/// `REFUSED_STREAM` means that the request was not processed (RFC 9113, 8.7), so clients may retry,
/// and gRPC clients do.
///
/// This is a connection's first frame listener. Used only on the connection's event loop.
public final class StreamLimit extends Http2FrameListenerDecorator {
  /// The memory of an open call, excluding its headers.
  private static final long BYTES_EACH = 4 * 1024;

  /// The part of [ConnectionLimit#BYTES_EACH] that covers one stream with ordinary headers.
  static final long FIRST_BYTES = 5 * 1024;

  /// The object overhead per header.
  private static final int HEADER_BYTES = 64;

  private final Http2ConnectionHandler h2;
  private final ConnectionLimit connections;

  /// The key under which each HTTP/2 stream stores its [StreamBudget.Slot].
  private final Http2Connection.PropertyKey slotKey;

  private StreamLimit(
      Http2FrameListener next, Http2ConnectionHandler h2, ConnectionLimit connections) {
    super(next);
    this.h2 = h2;
    this.connections = connections;
    this.slotKey = h2.connection().newKey();
    h2.connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamRemoved(Http2Stream stream) {
                StreamBudget.Slot slot = stream.removeProperty(slotKey);
                if (slot != null) {
                  slot.close();
                }
              }
            });
  }

  /// Installs the limit. Call it after all other frame listeners are installed, so that it runs
  /// first.
  public static void install(Http2ConnectionHandler h2, ConnectionLimit connections) {
    h2.decoder().frameListener(new StreamLimit(h2.decoder().frameListener(), h2, connections));
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int streamId,
      Http2Headers headers,
      int padding,
      boolean endOfStream)
      throws Http2Exception {
    if (admitOrRefuse(context, streamId, headers)) {
      super.onHeadersRead(context, streamId, headers, padding, endOfStream);
    }
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int streamId,
      Http2Headers headers,
      int streamDependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean endOfStream)
      throws Http2Exception {
    if (admitOrRefuse(context, streamId, headers)) {
      super.onHeadersRead(
          context, streamId, headers, streamDependency, weight, exclusive, padding, endOfStream);
    }
  }

  private boolean admitOrRefuse(ChannelHandlerContext context, int streamId, Http2Headers headers) {
    Http2Stream stream = h2.connection().stream(streamId);
    if (stream == null || stream.getProperty(slotKey) != null) {
      return true; // These headers are trailers and open no new stream.
    }
    boolean first = h2.connection().numActiveStreams() <= 1;
    long bytes =
        first
            ? Math.max(0, estimateStreamBytes(headers) - FIRST_BYTES)
            : estimateStreamBytes(headers);
    StreamBudget.Slot slot =
        connections
            .streamBudget()
            .newCallReservation(
                context.channel(),
                headers::get,
                () -> StreamResets.reset(h2, context, streamId, Http2Error.INTERNAL_ERROR));
    stream.setProperty(slotKey, slot);
    PacedInput input = ClientConnection.of(context.channel()).pacedInput();
    input.onStreamOpened(headers.path());
    if (!slot.tryGrow(bytes)) {
      input.onStreamRejected();
      var _ =
          h2.resetStream(context, streamId, Http2Error.REFUSED_STREAM.code(), context.newPromise());
      h2.flush(context);
      return false;
    }
    return true;
  }

  static <T extends CharSequence> long estimateStreamBytes(Iterable<Map.Entry<T, T>> headers) {
    long bytes = BYTES_EACH;
    for (Map.Entry<T, T> header : headers) {
      bytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
    }
    return bytes;
  }
}
