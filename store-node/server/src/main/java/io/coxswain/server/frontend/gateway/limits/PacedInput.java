package io.coxswain.server.frontend.gateway.limits;

import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.Pacing;
import io.coxswain.server.limits.pacing.Work;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.RecvByteBufAllocator.DelegatingHandle;
import io.netty.channel.RecvByteBufAllocator.ExtendedHandle;
import io.netty.util.AsciiString;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Throttles reading from an HTTP/2 connection. It charges the time spent on reads to the
/// connection's user, and pauses reading while [Pacing] throttles that user. A client that
/// immediately retries rejected requests therefore cannot keep the event loop busy. Used only on
/// the connection's event loop.
///
/// A pause delays every stream of the connection, including lease renewals. So a connection that
/// carries renewals is paused only after one of its streams was rejected.
public final class PacedInput extends ChannelDuplexHandler {
  /// The most times that a pause in reading is extended. The limit lets every connection make
  /// progress, however busy the user's other connections are.
  static final int RETRIES_MAX = 10;

  /// The read size for a throttled or bursting connection. Requests pile up during a pause, and a
  /// full-sized read could deliver a thousand of them at once.
  private static final int SMALL_READ_BYTES = 2048;

  /// If one socket read opens this many streams, the next reads stay small even if the user is not
  /// throttled yet.
  private static final int BURST_STREAMS = 8;

  private static final AsciiString KEEP_ALIVE =
      AsciiString.cached("/" + LeaseGrpc.getLeaseKeepAliveMethod().getFullMethodName());

  private final Channel channel;
  private final Pacing pacing;
  private final Supplier<Holder> holder;
  private boolean installed;
  private boolean renewsLeases;
  private boolean rejected;
  private boolean paused;
  private boolean wasPaused;
  private boolean smallReads;
  private int streamsInRead;

  /// @param channel a connection from which nothing has been read yet
  PacedInput(Channel channel, Pacing pacing, Supplier<Holder> holder) {
    this.channel = channel;
    this.pacing = pacing;
    this.holder = holder;
    channel
        .config()
        .setRecvByteBufAllocator(
            new ReadSizes().maxMessagesPerRead(channel.metadata().defaultMaxMessagesPerRead()));
  }

  /// Records a new stream. This handler is added to the pipeline only once [Pacing#hasCompetingUsers()] is
  /// true.
  void onStreamOpened(@Nullable CharSequence path) {
    pacing.charge(holder.get(), Work.INPUT, 0);
    streamsInRead++;
    renewsLeases |= KEEP_ALIVE.contentEquals(path);
    if (!installed && pacing.hasCompetingUsers()) {
      installed = true;
      smallReads = true;
      channel.pipeline().addFirst(this);
    }
  }

  /// Notes that a stream was rejected for lack of memory.
  public void onStreamRejected() {
    rejected = true;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    rejected = false;
    streamsInRead = 0;
    if (pacing.hasCompetingUsers()) {
      pacing.runAndCharge(holder.get(), Work.INPUT, () -> context.fireChannelRead(bytes));
    } else {
      context.fireChannelRead(bytes);
    }
    Holder user = holder.get();
    wasPaused &= pacing.isPacing();
    smallReads = wasPaused || (pacing.hasCompetingUsers() && streamsInRead >= BURST_STREAMS);
    boolean exempt = renewsLeases && user.isUser() && !rejected;
    if (!paused && !exempt && pacing.mustWait(user, Work.INPUT)) {
      paused = true;
      smallReads = true;
      wasPaused = true;
      channel.config().setAutoRead(false);
      scheduleResume(1);
    }
  }

  /// Drops read requests during a pause. The TLS and HTTP/2 handlers issue them even when auto-read
  /// is off.
  @Override
  public void read(ChannelHandlerContext context) {
    if (!paused) {
      context.read();
    }
  }

  private void scheduleResume(int attempt) {
    var _ =
        channel
            .eventLoop()
            .schedule(() -> resumeOrReschedule(attempt), Pacing.RETRY_NANOS, TimeUnit.NANOSECONDS);
  }

  private void resumeOrReschedule(int attempt) {
    if (attempt < RETRIES_MAX && pacing.mustWait(holder.get(), Work.INPUT)) {
      scheduleResume(attempt + 1);
    } else {
      paused = false;
      channel.config().setAutoRead(true);
    }
  }

  /// Switches between small and adaptive reads, because a channel's allocator cannot be replaced
  /// after its first read.
  private final class ReadSizes extends AdaptiveRecvByteBufAllocator {
    @Override
    public ExtendedHandle newHandle() {
      return new ReadSize((ExtendedHandle) super.newHandle());
    }
  }

  private final class ReadSize extends DelegatingHandle implements ExtendedHandle {
    private final ExtendedHandle adaptive;

    ReadSize(ExtendedHandle adaptive) {
      super(adaptive);
      this.adaptive = adaptive;
    }

    @Override
    public ByteBuf allocate(ByteBufAllocator allocator) {
      return smallReads ? allocator.ioBuffer(SMALL_READ_BYTES) : super.allocate(allocator);
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
      return !smallReads && adaptive.continueReading(mayHaveMore);
    }

    @Override
    public boolean continueReading() {
      return !smallReads && super.continueReading();
    }
  }
}
