package io.coxswain.server.base.platform;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.unix.DomainSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the sd_notify(3) readiness notification to systemd. Units written for etcd have
/// `Type=notify` and wait for it.
public final class ServiceManager {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceManager.class);

  private ServiceManager() {}

  /// Reports that this member is ready. Does nothing without `NOTIFY_SOCKET`; a failure is logged.
  public static void notifyReady() {
    String socket = System.getenv().getOrDefault("NOTIFY_SOCKET", "");
    if (socket.isEmpty() || !Epoll.isAvailable()) {
      return;
    }
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, Sockets.ioHandlers());
    Channel channel =
        new Bootstrap()
            .group(loop)
            .channel(EpollDomainDatagramChannel.class)
            .handler(new ChannelInboundHandlerAdapter())
            .register()
            .awaitUninterruptibly()
            .channel();
    ChannelFuture sent =
        channel
            .connect(new DomainSocketAddress(socket.replaceFirst("^@", "\0")))
            .awaitUninterruptibly();
    if (sent.isSuccess()) {
      sent =
          channel.writeAndFlush(Unpooled.copiedBuffer("READY=1", US_ASCII)).awaitUninterruptibly();
    }
    if (!sent.isSuccess()) {
      LOG.atWarn()
          .addKeyValue("path", socket)
          .addKeyValue("reason", String.valueOf(sent.cause()))
          .log("failed to notify systemd that this member is ready");
    }
    var _ = loop.shutdownGracefully();
  }
}
