package io.coxswain.operator.apiserver;

import io.coxswain.operator.view.ClusterNames;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import java.util.List;
import java.util.function.Function;

/// The server side of Kubernetes' WebSocket port forwarding. Each message starts with a channel number: 0 for data, 1 for errors.
final class PortForward {
  private static final int DATA = 0;
  private static final int ERROR = 1;

  private PortForward() {}

  /// Upgrades the request's connection, and joins it to a port on loopback.
  static Response to(int port) {
    return (context, upgrade) -> open(context.channel(), upgrade, port);
  }

  private static void open(Channel client, FullHttpRequest upgrade, int port) {
    ChannelFuture connecting =
        new Bootstrap()
            .group(client.eventLoop())
            .channel(NioSocketChannel.class)
            .option(ChannelOption.AUTO_READ, false)
            .handler(new Pipe<>(ByteBuf.class, client, bytes -> frame(DATA, bytes.retain())))
            .connect("127.0.0.1", port);
    var _ =
        connecting.addListener(connected -> {
          if (connected.isSuccess()) {
            join(client, upgrade, connecting.channel());
          } else {
            var _ = client.close();
          }
        });
  }

  private static void join(Channel client, FullHttpRequest upgrade, Channel member) {
    client
        .pipeline()
        .addLast(
            new WebSocketFrameAggregator(1 << 20),
            new Pipe<>(
                BinaryWebSocketFrame.class,
                member,
                frame -> frame.content().skipBytes(1).retain()));
    var _ =
        new WebSocketServerHandshakerFactory(upgrade.uri(), "v4.channel.k8s.io", false)
            .newHandshaker(upgrade)
            .handshake(client, upgrade)
            .addListener(_ -> {
              // The first message of each channel is the pod's port.
              for (int channel : List.of(DATA, ERROR)) {
                var _ =
                    client.writeAndFlush(
                        frame(channel, Unpooled.buffer().writeShortLE(ClusterNames.CLIENT_PORT)));
              }
              member.config().setAutoRead(true);
            });
  }

  private static BinaryWebSocketFrame frame(int channel, ByteBuf content) {
    return new BinaryWebSocketFrame(
        Unpooled.wrappedBuffer(Unpooled.buffer(1).writeByte(channel), content));
  }

  /// Copies messages to the other connection, and closes that when its own ends.
  private static final class Pipe<T> extends SimpleChannelInboundHandler<T> {
    private final Channel other;
    private final Function<T, Object> convert;

    Pipe(Class<T> type, Channel other, Function<T, Object> convert) {
      super(type);
      this.other = other;
      this.convert = convert;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, T message) {
      var _ = other.writeAndFlush(convert.apply(message));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      var _ = other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
      var _ = context.close();
    }
  }
}
