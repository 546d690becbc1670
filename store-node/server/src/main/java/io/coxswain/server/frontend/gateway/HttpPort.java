package io.coxswain.server.frontend.gateway;

import io.coxswain.server.base.platform.Sockets;
import io.coxswain.server.base.tls.PortSecurity;
import io.coxswain.server.frontend.gateway.http.Http1;
import io.coxswain.server.frontend.gateway.http.HttpRouter;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import java.io.IOException;
import java.net.SocketAddress;

/// One listening address that speaks HTTP/1.1 alone.
public final class HttpPort implements AutoCloseable {
  private final Channel listening;

  private HttpPort(Channel listening) {
    this.listening = listening;
  }

  static HttpPort open(
      SocketAddress address, NettyLoops loops, HttpRouter router, PortSecurity security)
      throws IOException {
    Http1 http1 = new Http1(router);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops.group())
            .channelFactory(
                router
                    .inboundBudget()
                    .connectionLimit()
                    .channelFactory(Sockets.serverChannelType(address), true))
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel.pipeline().addLast(security.firstHttp1Handler(http1.initializer()));
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "Cannot listen for HTTP on %s, because %s. Choose another address, or stop the process that uses it"
              .formatted(address, bound.cause()),
          bound.cause());
    }
    return new HttpPort(bound.channel());
  }

  /// Returns the bound address, with the actual port if port 0 was requested.
  public SocketAddress address() {
    return listening.localAddress();
  }

  /// Stops accepting connections.
  @Override
  public void close() {
    listening.close().awaitUninterruptibly();
  }
}
