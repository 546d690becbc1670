package io.coxswain.server.base.platform;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.RawUnixChannelOption;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The kernel's statistics for one TCP connection (`struct tcp_info` in `linux/tcp.h`).
///
/// @param roundTripMicros the smoothed round-trip time
/// @param variationMicros its mean deviation
/// @param minimumMicros the minimum round-trip time of about the last five minutes; 0 if unknown
/// @param backsOff whether a retransmission has timed out and nothing was acknowledged since
/// @param retransmitted the total number of retransmitted segments
/// @param duplicates the retransmitted segments that the receiver reported as duplicates (RFC
///     2883). A receiver that merely reads slowly causes many
/// @param segmentBytes the payload of a full-size packet (the MSS); 0 if unknown
public record TcpInfo(
    long roundTripMicros,
    long variationMicros,
    long minimumMicros,
    long rtoMicros,
    boolean backsOff,
    long retransmitted,
    long duplicates,
    int segmentBytes) {
  /// The placeholder for a connection without statistics.
  public static final TcpInfo NONE = new TcpInfo(0, 0, 0, 0, false, 0, 0, 0);

  static final int SOL_TCP = 6;

  private static final int TCP_INFO = 11;

  // Field offsets in tcp_info. Netty's EpollTcpInfo lacks the last field, added in Linux 4.19.
  private static final int BACKOFF = 4;
  private static final int RTO = 8;
  private static final int SEND_MSS = 16;
  private static final int RTT = 68;
  private static final int RTT_VARIATION = 72;
  private static final int TOTAL_RETRANS = 100;
  private static final int MIN_RTT = 148;
  private static final int DSACK_DUPS = 216;

  private static final RawUnixChannelOption OPTION =
      new RawUnixChannelOption("coxswain.TCP_INFO", SOL_TCP, TCP_INFO, DSACK_DUPS + Integer.BYTES);

  /// Returns the statistics, or empty unless the channel is an open epoll TCP connection.
  public static Optional<TcpInfo> of(@Nullable Channel socket) {
    if (!(socket instanceof EpollSocketChannel)) {
      return Optional.empty();
    }
    try {
      ByteBuffer info = socket.config().getOption(OPTION).order(ByteOrder.nativeOrder());
      return Optional.of(
          new TcpInfo(
              info.getInt(RTT),
              info.getInt(RTT_VARIATION),
              Math.max(0, info.getInt(MIN_RTT)),
              info.getInt(RTO),
              info.get(BACKOFF) != 0,
              info.getInt(TOTAL_RETRANS),
              info.getInt(DSACK_DUPS),
              info.getInt(SEND_MSS)));
    } catch (ChannelException closed) {
      return Optional.empty();
    }
  }
}
