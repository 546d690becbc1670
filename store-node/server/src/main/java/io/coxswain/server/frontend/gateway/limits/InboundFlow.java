package io.coxswain.server.frontend.gateway.limits;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/// Inbound flow control for one HTTP/2 connection (RFC 9113, 5.2) that can withhold window updates
/// from individual streams. gRPC returns credit for partial messages, so its window alone does not
/// bound their memory. The connection window always refills, so that a paused stream does not block
/// others. Used only on the connection's event loop.
public final class InboundFlow implements Http2LocalFlowController {
  /// The limit on bytes in flight over all streams. A single stream's window would throttle clients
  /// with a long round trip.
  private static final int CONNECTION_WINDOW_BYTES = 1 << 20;

  private final Http2ConnectionHandler h2;
  private final Http2Connection connection;
  private final Http2LocalFlowController netty;

  /// The stream property that holds the credit withheld from a paused stream, in bytes.
  private final Http2Connection.PropertyKey withheldCreditKey;

  private InboundFlow(Http2ConnectionHandler h2) {
    this.h2 = h2;
    this.connection = h2.connection();
    this.netty = connection.local().flowController();
    this.withheldCreditKey = connection.newKey();
  }

  /// Replaces the connection's flow controller with a new instance.
  public static InboundFlow install(Http2ConnectionHandler h2) {
    InboundFlow flow = new InboundFlow(h2);
    h2.connection().local().flowController(flow);
    return flow;
  }

  /// Returns the handle that pauses, resumes or rejects a stream.
  ///
  /// @param refuse rejects the request; called on the connection's event loop if the stream is
  ///     still open
  public InboundBudget.Sender createSenderControl(
      ChannelHandlerContext context, int streamId, Runnable refuse) {
    return new InboundBudget.Sender() {
      @Override
      public void pause() {
        connection.stream(streamId).setProperty(withheldCreditKey, 0);
      }

      @Override
      public void resume(long bytes) {
        runIfOpen(
            context,
            streamId,
            stream -> {
              resumeStream(stream, bytes);
              context.flush();
            });
      }

      @Override
      public void refuse() {
        runIfOpen(context, streamId, _ -> refuse.run());
      }
    };
  }

  private interface StreamAction {
    void apply(Http2Stream stream) throws Http2Exception;
  }

  private void runIfOpen(ChannelHandlerContext context, int streamId, StreamAction action) {
    context
        .executor()
        .execute(() -> {
          Http2Stream stream = connection.stream(streamId);
          if (stream == null || stream.state() == Http2Stream.State.CLOSED) {
            return;
          }
          try {
            action.apply(stream);
          } catch (Http2Exception broken) {
            h2.onError(context, false, broken);
          }
        });
  }

  private void resumeStream(Http2Stream stream, long bytes) throws Http2Exception {
    Integer credit = stream.removeProperty(withheldCreditKey);
    int wider = Math.toIntExact(bytes) - netty.initialWindowSize(stream);
    if (wider > 0) {
      netty.incrementWindowSize(stream, wider);
    }
    if (credit != null) {
      netty.consumeBytes(stream, credit);
    }
  }

  /// @param stream null if it was reset while the client was still sending
  @Override
  public boolean consumeBytes(@Nullable Http2Stream stream, int bytes) throws Http2Exception {
    Integer credit = stream == null ? null : stream.getProperty(withheldCreditKey);
    if (stream == null || credit == null) {
      return netty.consumeBytes(stream, bytes);
    }
    stream.setProperty(withheldCreditKey, credit + bytes);
    return false;
  }

  /// Widens a flow-control window. When a connection starts, gRPC sets its window to the size of
  /// one stream's window. This method uses [#CONNECTION_WINDOW_BYTES] instead.
  @Override
  public void incrementWindowSize(Http2Stream stream, int delta) throws Http2Exception {
    boolean whole = stream.id() == connection.connectionStream().id();
    netty.incrementWindowSize(
        stream, whole ? CONNECTION_WINDOW_BYTES - netty.windowSize(stream) : delta);
  }

  @Override
  public Http2LocalFlowController frameWriter(Http2FrameWriter writer) {
    netty.frameWriter(writer);
    return this;
  }

  @Override
  public void channelHandlerContext(ChannelHandlerContext context) throws Http2Exception {
    netty.channelHandlerContext(context);
  }

  @Override
  public void receiveFlowControlledFrame(
      Http2Stream stream, ByteBuf data, int padding, boolean endOfStream) throws Http2Exception {
    netty.receiveFlowControlledFrame(stream, data, padding, endOfStream);
  }

  @Override
  public int unconsumedBytes(Http2Stream stream) {
    return netty.unconsumedBytes(stream);
  }

  @Override
  public void initialWindowSize(int bytes) throws Http2Exception {
    netty.initialWindowSize(bytes);
  }

  @Override
  public int initialWindowSize() {
    return netty.initialWindowSize();
  }

  @Override
  public int initialWindowSize(Http2Stream stream) {
    return netty.initialWindowSize(stream);
  }

  @Override
  public int windowSize(Http2Stream stream) {
    return netty.windowSize(stream);
  }
}
