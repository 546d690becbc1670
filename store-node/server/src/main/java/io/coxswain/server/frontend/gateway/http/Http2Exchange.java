package io.coxswain.server.frontend.gateway.http;

import com.google.protobuf.ByteString;
import io.coxswain.server.frontend.gateway.limits.ArrivingBody;
import io.coxswain.server.frontend.gateway.limits.ClientConnection;
import io.coxswain.server.frontend.gateway.limits.InboundFlow;
import io.coxswain.server.limits.memory.CallOrigin;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A request on one HTTP/2 stream.
final class Http2Exchange extends Exchange {
  private final ChannelHandlerContext context;
  private final Http2ConnectionHandler h2;
  private final int streamId;
  private final HttpRouter router;

  private Http2Exchange(
      ChannelHandlerContext context,
      Http2ConnectionHandler h2,
      int streamId,
      HttpRouter router,
      CallOrigin origin,
      HttpCall call) {
    super(call, origin, context);
    this.context = context;
    this.h2 = h2;
    this.streamId = streamId;
    this.router = router;
  }

  @Override
  public void writeFullResponse(HttpReply reply) {
    boolean bodiless = reply.body().isEmpty() || call().method().equals("HEAD");
    Http2Headers headers = responseHeaders(reply.status(), reply.headers());
    headers.set("content-length", Integer.toString(reply.body().size()));
    var _ =
        h2.encoder().writeHeaders(context, streamId, headers, 0, bodiless, context.newPromise());
    if (!bodiless) {
      var _ = writeData(reply.body(), true);
    }
    h2.flush(context);
  }

  @Override
  public void writeHead(int status, Map<String, String> headers) {
    var _ =
        h2.encoder()
            .writeHeaders(
                context,
                streamId,
                responseHeaders(status, headers),
                0,
                false,
                context.newPromise());
    h2.flush(context);
  }

  @Override
  public void writeChunk(ByteString bytes, Runnable written) {
    // The write completes once the client's flow-control window has admitted the data.
    var _ =
        writeData(bytes, false)
            .addListener(done -> {
              if (done.isSuccess()) {
                written.run();
              }
            });
    h2.flush(context);
  }

  @Override
  public void writeEnd() {
    var _ = writeData(ByteString.EMPTY, true);
    h2.flush(context);
  }

  @Override
  public void abortTransport() {
    reset(Http2Error.INTERNAL_ERROR);
  }

  private void reset(Http2Error reason) {
    var _ = h2.resetStream(context, streamId, reason.code(), context.newPromise());
    h2.flush(context);
  }

  private ChannelFuture writeData(ByteString bytes, boolean last) {
    ByteBuf data = Unpooled.wrappedBuffer(bytes.asReadOnlyByteBuffer());
    return h2.encoder().writeData(context, streamId, data, 0, last, context.newPromise());
  }

  private Http2Headers responseHeaders(int status, Map<String, String> headers) {
    Http2Headers all = new DefaultHttp2Headers().status(Integer.toString(status));
    router.commonHeaders(call()).forEach(all::set);
    all.set("date", router.dateHeader());
    headers.forEach(all::set);
    return all;
  }

  /// Buffers a request while it arrives, and then keeps the [Http2Exchange] that serves it.
  static final class Incoming {
    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler h2;
    private final int streamId;
    private final HttpRouter router;
    private final String method;
    private final String target;
    private final Map<String, String> headers = new HashMap<>();
    private final CallOrigin origin;
    private final ArrivingBody body;
    private @Nullable Http2Exchange exchange;

    Incoming(
        ChannelHandlerContext context,
        Http2ConnectionHandler h2,
        InboundFlow flow,
        int streamId,
        Http2Headers first,
        HttpRouter router) {
      this.context = context;
      this.h2 = h2;
      this.streamId = streamId;
      this.router = router;
      this.method = String.valueOf(first.method());
      this.target = String.valueOf(first.path());
      first.forEach(h -> headers.put(h.getKey().toString(), h.getValue().toString()));
      this.origin = ClientConnection.of(context.channel()).origin();
      this.body =
          new ArrivingBody(
              router.inboundBudget(),
              origin.holder(),
              target,
              parseContentLength(headers.get("content-length")),
              flow.createSenderControl(
                  context, streamId, () -> refuse(HttpReply.tooManyRequests())));
    }

    /// Parses `content-length`, because gRPC's `Http2Headers` has no numeric getters. Returns -1 if
    /// it is missing or invalid.
    private static long parseContentLength(@Nullable String headerValue) {
      try {
        return headerValue == null ? -1 : Long.parseLong(headerValue);
      } catch (NumberFormatException _) {
        return -1;
      }
    }

    void onData(ByteBuf data, boolean last) {
      if (exchange != null) {
        return; // The request was already handled or rejected, so discard the rest.
      }
      if (!body.tryAppend(data, last)) {
        refuse(HttpReply.tooLarge());
      } else if (last) {
        dispatchRequest();
      }
    }

    void onTrailers(boolean last) {
      if (last && exchange == null) {
        dispatchRequest();
      }
    }

    void onStreamRemoved() {
      body.release();
      if (exchange != null) {
        exchange.markDisconnected();
      }
    }

    private void dispatchRequest() {
      router.handle(createExchange());
    }

    private Http2Exchange createExchange() {
      Http2Exchange begun =
          new Http2Exchange(
              context,
              h2,
              streamId,
              router,
              origin,
              HttpCall.of(method, target, headers, body.takeBytes()));
      exchange = begun;
      return begun;
    }

    /// Responds with an error and then resets the stream. An immediate reset would discard the
    /// response.
    private void refuse(HttpReply reply) {
      if (exchange != null) {
        return;
      }
      body.release();
      Http2Exchange refused = createExchange();
      Http2Headers head = refused.responseHeaders(reply.status(), reply.headers());
      var _ = h2.encoder().writeHeaders(context, streamId, head, 0, false, context.newPromise());
      var _ =
          refused
              .writeData(reply.body(), true)
              .addListener(_ -> refused.reset(Http2Error.NO_ERROR));
      h2.flush(context);
    }
  }
}
