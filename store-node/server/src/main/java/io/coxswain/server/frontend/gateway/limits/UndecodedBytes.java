package io.coxswain.server.frontend.gateway.limits;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import org.jspecify.annotations.Nullable;

/// Charges incomplete HTTP/1.1 headers and WebSocket messages to the [InboundBudget], and closes
/// the connection if there is no memory for them. Netty's decoders do not report how much they
/// buffer, so this class subtracts their output from their input. Used on the connection's event
/// loop.
public final class UndecodedBytes implements InboundBudget.Sender {
  /// This many undecoded bytes need no reservation, because the fixed memory charge for a
  /// connection covers them.
  private static final int FREE_BYTES = 4096;

  /// The memory charged per buffered byte, because buffers double when they grow.
  private static final int BYTES_HELD_PER_BYTE = 2;

  private static final int REQUEST_LINE_BYTES = "  HTTP/1.1\r\n\r\n".length();
  private static final int HEADER_BYTES = ": \r\n".length();
  private static final int FRAME_BYTES = 6;

  private final Channel connection;
  private final InboundBudget inbound;
  private InboundBudget.@Nullable Arrival arrival;
  private long undecoded;
  private long fragments;
  private int lastRead;

  public UndecodedBytes(InboundBudget inbound, Channel connection) {
    this.connection = connection;
    this.inbound = inbound;
    var _ = connection.closeFuture().addListener(_ -> release());
  }

  public ChannelHandler handlerBeforeDecoder() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object bytes) {
        lastRead = ((ByteBuf) bytes).readableBytes();
        undecoded += lastRead;
        context.fireChannelRead(bytes);
        updateReservation();
      }
    };
  }

  public ChannelHandler handlerAfterDecoder() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object part) {
        // The decoded part ended within the last socket read, so no more than that read's bytes can
        // remain undecoded. Clamping to that size keeps estimation errors from accumulating.
        undecoded = Math.clamp(undecoded - wireLength(part), 0, lastRead);
        if (part instanceof WebSocketFrame frame && !frame.isFinalFragment()) {
          fragments += wireLength(frame);
        } else if (part instanceof ContinuationWebSocketFrame) {
          fragments = 0;
        }
        context.fireChannelRead(part);
      }
    };
  }

  private void updateReservation() {
    if (undecoded + fragments > FREE_BYTES && connection.isOpen()) {
      if (arrival == null) {
        arrival =
            inbound.beginRequest(
                ClientConnection.of(connection).origin().holder(), BYTES_HELD_PER_BYTE, this);
      }
      arrival.recordReceivedBytes(undecoded + fragments, InboundBudget.WINDOW_BYTES);
    } else {
      release();
    }
  }

  private void release() {
    if (arrival != null) {
      arrival.release();
      arrival = null;
    }
  }

  private static long wireLength(Object part) {
    return switch (part) {
      case HttpRequest head ->
          REQUEST_LINE_BYTES
              + head.method().name().length()
              + head.uri().length()
              + head.headers().entries().stream()
                  .mapToLong(line ->
                      (long) HEADER_BYTES + line.getKey().length() + line.getValue().length())
                  .sum();
      case HttpContent body -> body.content().readableBytes();
      case WebSocketFrame frame -> (long) FRAME_BYTES + frame.content().readableBytes();
      default -> 0;
    };
  }

  /// Does nothing, because headers and WebSocket messages are too small to need pausing.
  @Override
  public void pause() {}

  @Override
  public void resume(long bytes) {}

  @Override
  public void refuse() {
    connection
        .eventLoop()
        .execute(() -> {
          var _ = connection.close();
        });
  }
}
