package io.coxswain.server.base.platform;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import java.util.concurrent.TimeUnit;

/// Limits the backoff of a TCP connection's retransmissions, so that it resumes soon after its
/// network has recovered. Without a limit, the connection can stay silent for as long again as the
/// outage has lasted.
///
/// The limit follows the round-trip time, because a lower one would retransmit segments that are
/// merely delayed. Linux offers it from 6.15 on. On other systems this handler does nothing.
public final class RetransmissionCap extends ChannelInboundHandlerAdapter {
  private static final int TCP_RTO_MAX_MS = 44;

  static final IntegerUnixChannelOption OPTION =
      new IntegerUnixChannelOption("coxswain.TCP_RTO_MAX_MS", TcpInfo.SOL_TCP, TCP_RTO_MAX_MS);

  /// The range that the kernel accepts.
  private static final int MILLIS_MIN = 1000;

  private static final int MILLIS_MAX = 120_000;

  /// The limit as a multiple of the timeout of RFC 6298, which leaves two doublings.
  private static final int TIMEOUTS = 4;

  private static final long UPDATE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private int limitMillis;
  private long updatedNanos;

  private RetransmissionCap() {}

  /// The limit takes effect with the next bytes that arrive.
  public static void addTo(Channel socket) {
    if (socket instanceof EpollSocketChannel) {
      socket.pipeline().addFirst(new RetransmissionCap());
    }
  }

  static int limitMillis(TcpInfo kernel) {
    long timeoutMicros = kernel.roundTripMicros() + 4 * kernel.variationMicros();
    return Math.clamp(TIMEOUTS * timeoutMicros / 1000, MILLIS_MIN, MILLIS_MAX);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    context.fireChannelReadComplete();
    long now = context.executor().ticker().nanoTime();
    if (limitMillis == 0 || now - updatedNanos >= UPDATE_NANOS) {
      updatedNanos = now;
      TcpInfo.of(context.channel()).ifPresent(kernel -> setLimit(context, limitMillis(kernel)));
    }
  }

  private void setLimit(ChannelHandlerContext context, int millis) {
    try {
      if (millis != limitMillis) {
        limitMillis = millis;
        context.channel().config().setOption(OPTION, millis);
      }
    } catch (ChannelException unsupported) {
      context.pipeline().remove(this);
    }
  }
}
