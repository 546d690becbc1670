package io.coxswain.server.frontend.gateway.http;

import com.google.protobuf.ByteString;
import io.coxswain.server.frontend.gateway.limits.ClientConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import java.util.Map;
import java.util.function.Predicate;

/// Sends a response over a WebSocket, with one text message per line and one frame per chunk. The
/// HTTP status and headers are dropped.
final class WebSocketExchange extends Exchange {
  private static final ByteString LINE_END = ByteString.copyFromUtf8("\n");

  private final ChannelHandlerContext context;
  private Predicate<byte[]> consumer = _ -> true;
  private boolean midMessage;

  WebSocketExchange(HttpCall call, ChannelHandlerContext context) {
    super(call, ClientConnection.of(context.channel()).origin(), context);
    this.context = context;
  }

  /// Closes the WebSocket. Stops reading first, or close frames could pile up for a client that
  /// does not read.
  static void close(ChannelHandlerContext context, WebSocketCloseStatus status) {
    context.channel().config().setAutoRead(false);
    var _ =
        context
            .writeAndFlush(new CloseWebSocketFrame(status))
            .addListener(ChannelFutureListener.CLOSE);
  }

  /// Handles each request message after the first.
  void onMessage(byte[] message) {
    runOnLoop(() -> {
      if (!consumer.test(message)) {
        context.channel().config().setAutoRead(false);
      }
    });
  }

  @Override
  public boolean streamRequestsTo(Predicate<byte[]> next) {
    consumer = next;
    return true;
  }

  @Override
  public void resumeReading() {
    context.channel().config().setAutoRead(true);
  }

  @Override
  public void writeFullResponse(HttpReply reply) {
    writeChunk(reply.body(), () -> {});
    writeEnd();
  }

  @Override
  public void writeHead(int status, Map<String, String> headers) {}

  @Override
  public void writeChunk(ByteString bytes, Runnable written) {
    boolean first = !midMessage;
    boolean last = bytes.endsWith(LINE_END);
    midMessage = !last;
    ByteBuf text =
        Unpooled.wrappedBuffer(
            bytes.substring(0, bytes.size() - (last ? 1 : 0)).asReadOnlyByteBuffer());
    var _ =
        context
            .writeAndFlush(
                first
                    ? new TextWebSocketFrame(last, 0, text)
                    : new ContinuationWebSocketFrame(last, 0, text))
            .addListener(done -> {
              if (done.isSuccess()) {
                written.run();
              }
            });
  }

  @Override
  public void writeEnd() {
    if (midMessage) {
      writeChunk(LINE_END, () -> {});
    }
    close(context, WebSocketCloseStatus.NORMAL_CLOSURE);
  }

  @Override
  public void abortTransport() {
    var _ = context.close();
  }
}
