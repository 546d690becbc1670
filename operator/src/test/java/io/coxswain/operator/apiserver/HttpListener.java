package io.coxswain.operator.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// An HTTP server on loopback. Each request gets a thread, so the handler may block.
final class HttpListener implements AutoCloseable {
  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Function<Request, Response> handler;
  private final Channel server;

  HttpListener(Function<Request, Response> handler) {
    this.handler = handler;
    server =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    channel.pipeline().addLast(new HttpServerCodec());
                    channel.pipeline().addLast(new HttpObjectAggregator(1 << 20), new Handler());
                  }
                })
            .bind("127.0.0.1", 0)
            .syncUninterruptibly()
            .channel();
  }

  String url() {
    return "http://127.0.0.1:" + ((InetSocketAddress) server.localAddress()).getPort();
  }

  private Response respond(Request request) {
    try {
      return handler.apply(request);
    } catch (RuntimeException failed) {
      return Response.failure(500, "the fake API server failed: " + failed);
    }
  }

  private final class Handler extends SimpleChannelInboundHandler<Object> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) {
      switch (message) {
        case FullHttpRequest http -> dispatch(context, http);
        case CloseWebSocketFrame close -> {
          var _ = context.writeAndFlush(close.retain()).addListener(ChannelFutureListener.CLOSE);
        }
        default -> context.fireChannelRead(ReferenceCountUtil.retain(message));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
      var _ = context.close();
    }
  }

  private void dispatch(ChannelHandlerContext context, FullHttpRequest http) {
    QueryStringDecoder uri = new QueryStringDecoder(http.uri());
    String body = http.content().toString(UTF_8);
    Request request = new Request(http.method().name(), uri.path(), uri.parameters(), body);
    FullHttpRequest head = http.replace(Unpooled.EMPTY_BUFFER);
    var _ =
        CompletableFuture.supplyAsync(() -> respond(request), Thread::startVirtualThread)
            .thenAcceptAsync(response -> response.send(context, head), loop);
  }

  @Override
  public void close() {
    var _ = loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
