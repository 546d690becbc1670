package io.coxswain.server.frontend.gateway.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.platform.Resources;
import io.coxswain.server.base.platform.Sockets;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.pacing.FakePacing;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.handler.logging.LoggingHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {
  private final ConnectionLimit limit =
      new ConnectionLimit(
          new Ledger(MemoryPlan.DEFAULT), new FakeClock(), new NoUsers(), new FakePacing());

  /// Every client port, for gRPC, HTTP or metrics, gets its listening channel from this factory.
  @Test
  void oneIterationOfTheEventLoopAcceptsABatchOfWaitingConnections() throws Exception {
    CompletableFuture<Integer> afterFirstIteration = new CompletableFuture<>();
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (Resources resources = new Resources()) {
      var loop = new MultiThreadIoEventLoopGroup(1, Sockets.ioHandlers());
      resources.onClose(() -> loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).await(30_000));
      Channel port =
          new ServerBootstrap()
              .group(loop)
              .channelFactory(limit.channelFactory(Sockets.serverChannelType(address), true))
              .option(ChannelOption.AUTO_READ, false)
              .handler(
                  new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelReadComplete(ChannelHandlerContext context) {
                      afterFirstIteration.complete(limit.openCount());
                    }
                  })
              .childHandler(new LoggingHandler())
              .bind(address)
              .sync()
              .channel();
      for (int i = 0; i < ConnectionLimit.ACCEPTS_PER_ITERATION + 10; i++) {
        resources.onClose(SocketChannel.open(port.localAddress()));
      }

      port.config().setAutoRead(true);

      assertThat(afterFirstIteration.get(30, TimeUnit.SECONDS))
          .isEqualTo(ConnectionLimit.ACCEPTS_PER_ITERATION);
    }
  }
}
