package io.coxswain.server.base.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetransmissionCapTest {
  private static final Path SYSCTL = Path.of("/proc/sys/net/ipv4/tcp_rto_max_ms");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a LAN,                   0,     0,     1000",
    "another continent,       150,   5,     1000",
    "jitter,                  100,   200,   3600",
    "the longest round trip,  5000,  100,   21600",
    "beyond the kernel's max, 30000, 10000, 120000",
  })
  void theLimitStaysFarAboveTheRoundTrip(String name, long rtt, long variation, int millis) {
    TcpInfo kernel = new TcpInfo(1000 * rtt, 1000 * variation, 0, 0, false, 0, 0, 0);

    assertThat(RetransmissionCap.limitMillis(kernel)).as(name).isEqualTo(millis);
  }

  @Test
  void aConnectionGetsTheLimitIfTheKernelHasIt() throws Exception {
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, Sockets.ioHandlers());
    CompletableFuture<Void> read = new CompletableFuture<>();
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Channel socket =
          new Bootstrap()
              .group(loop)
              .channel(Sockets.clientChannelType(false))
              .handler(
                  new SimpleChannelInboundHandler<>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, Object bytes) {
                      context.executor().execute(() -> read.complete(null));
                    }
                  })
              .connect(server.getLocalSocketAddress())
              .sync()
              .channel();
      loop.submit(() -> RetransmissionCap.addTo(socket)).sync();
      try (Socket peer = server.accept()) {
        peer.getOutputStream().write(1);
        read.get(1, TimeUnit.MINUTES);

        assertThat(socket.isActive()).isTrue();
        if (Files.exists(SYSCTL)) {
          assertThat(socket.config().getOption(RetransmissionCap.OPTION)).isLessThan(60_000);
        } else {
          assertThat(socket.pipeline().get(RetransmissionCap.class)).isNull();
        }
      }
    } finally {
      loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }
}
