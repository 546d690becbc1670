package io.coxswain.server.gateway.limits;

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

/// Books the headers of HTTP/1.1 and the messages of a WebSocket while they are unfinished. Netty's decoders hold them without telling, so what goes
/// into them is held against what comes out. A connection that memory has no room for is closed. On the connection's loop.
public final class UndecodedBytes implements InboundBudget.Sender {
  /// So much is part of what any connection may take.
  private static final int FREE_BYTES = 4096;

  /// Buffers double when they grow.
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

  public ChannelHandler beforeDecoder() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object bytes) {
        lastRead = ((ByteBuf) bytes).readableBytes();
        undecoded += lastRead;
        context.fireChannelRead(bytes);
        book();
      }
    };
  }

  public ChannelHandler behindDecoder() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object part) {
        // The part has ended in the last read, so a wrong length does not add up for ever.
        undecoded = Math.clamp(undecoded - length(part), 0, lastRead);
        if (part instanceof WebSocketFrame frame && !frame.isFinalFragment()) {
          fragments += length(frame);
        } else if (part instanceof ContinuationWebSocketFrame) {
          fragments = 0;
        }
        context.fireChannelRead(part);
      }
    };
  }

  private void book() {
    if (undecoded + fragments > FREE_BYTES && connection.isOpen()) {
      if (arrival == null) {
        arrival =
            inbound.begin(
                ClientConnection.of(connection).origin().holder(), BYTES_HELD_PER_BYTE, this);
      }
      arrival.holds(undecoded + fragments, InboundBudget.WINDOW_BYTES);
    } else {
      release();
    }
  }

  private void release() {
    if (arrival != null) {
      arrival.isOver();
      arrival = null;
    }
  }

  private static long length(Object part) {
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

  /// Nothing this small waits for a turn.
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
