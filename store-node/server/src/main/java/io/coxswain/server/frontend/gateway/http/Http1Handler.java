package io.coxswain.server.frontend.gateway.http;

import com.google.protobuf.ByteString;
import io.coxswain.server.frontend.gateway.limits.ArrivingBody;
import io.coxswain.server.frontend.gateway.limits.ClientConnection;
import io.coxswain.server.frontend.gateway.limits.Http1RequestMemory;
import io.coxswain.server.frontend.gateway.limits.InboundBudget;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.statemachine.contract.Faults;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves one HTTP/1.1 connection, one request at a time.
final class Http1Handler extends SimpleChannelInboundHandler<HttpObject> {
  private static final Logger LOG = LoggerFactory.getLogger(Http1Handler.class);

  private final HttpRouter router;
  private final Http1RequestMemory held;

  /// The request that is being received. Null between requests, and while the rest of a rejected
  /// request is discarded.
  private @Nullable Arriving arriving;

  private @Nullable Exchange current;

  /// The body of the request that is being answered.
  private @Nullable ArrivingBody served;

  private boolean hasResponded;
  private boolean draining;
  private boolean closesWhenIdle;

  private static final Duration LINGER = Duration.ofSeconds(1);

  private record Arriving(HttpRequest head, ArrivingBody body) {}

  Http1Handler(HttpRouter router, Http1RequestMemory held) {
    this.router = router;
    this.held = held;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (part.decoderResult().isFailure()) {
      refuseMalformed(context, part.decoderResult().cause());
      return;
    }
    if (part instanceof HttpRequest head) {
      beginRequest(context, head);
    }
    Arriving request = arriving;
    if (request == null || !(part instanceof HttpContent content)) {
      return;
    }
    boolean last = content instanceof LastHttpContent;
    if (!request.body().tryAppend(content.content(), last)) {
      refuse(context, request.head(), HttpReply.tooLarge());
    } else if (last && WebSocketHandler.isUpgradeRequest(request.head())) {
      upgradeToWebSocket(context, request.head());
    } else if (last) {
      arriving = null;
      served = request.body();
      context.channel().config().setAutoRead(false);
      router.handle(startExchange(context, request.head(), request.body().takeBytes()));
    }
  }

  private void upgradeToWebSocket(ChannelHandlerContext context, HttpRequest head) {
    discardRestOfRequest();
    WebSocketHandler socket =
        new WebSocketHandler(
            router, held, HttpCall.of("POST", head.uri(), headersOf(head), Unpooled.EMPTY_BUFFER));
    socket
        .upgradeRejection(context.channel())
        .ifPresentOrElse(
            reply -> refuse(context, head, reply), () -> socket.upgrade(context, head));
  }

  /// Starts receiving a request. With `Expect: 100-continue`, the client gets `100 Continue` or a
  /// rejection before it sends the body.
  private void beginRequest(ChannelHandlerContext context, HttpRequest head) {
    long announced = HttpUtil.getContentLength(head, -1L);
    boolean admitted = held.tryReserve(head);
    Holder holder = ClientConnection.of(context.channel()).origin().holder();
    arriving =
        new Arriving(
            head,
            new ArrivingBody(
                router.inboundBudget(), holder, head.uri(), announced, new Sender(context, head)));
    boolean expectsContinue = HttpUtil.is100ContinueExpected(head);
    if (!admitted) {
      refuse(context, head, HttpReply.tooManyRequests().withHeader("connection", "close"));
    } else if (announced > router.inboundBudget().bodyBytesMax()) {
      // The body is too large. If the client expects `100 Continue`, also close the connection.
      // Such a client may or may not send the body anyway, so it is unknown where its next request
      // starts.
      refuse(
          context,
          head,
          expectsContinue
              ? HttpReply.tooLarge().withHeader("connection", "close")
              : HttpReply.tooLarge());
    } else if (expectsContinue) {
      var _ =
          context.writeAndFlush(
              new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
  }

  /// Responds immediately, and discards the rest of the request as it arrives. Disconnecting would
  /// be worse, because a client that is disconnected while it sends may never read the error.
  private void refuse(ChannelHandlerContext context, HttpRequest head, HttpReply reply) {
    discardRestOfRequest();
    startExchange(context, head, Unpooled.EMPTY_BUFFER).respond(reply);
  }

  private void refuseMalformed(ChannelHandlerContext context, Throwable cause) {
    discardRestOfRequest();
    HttpReply reply =
        cause instanceof TooLongHttpHeaderException || cause instanceof TooLongHttpLineException
            ? HttpReply.error(431, "431 Request Header Fields Too Large")
            : HttpReply.error(400, "400 Bad Request");
    HttpRequest unreadable =
        new DefaultHttpRequest(HttpVersion.HTTP_1_0, HttpMethod.GET, HttpCall.MALFORMED);
    // Remove the keep-alive handler, which would close the connection at once.
    context.pipeline().remove(HttpServerKeepAliveHandler.class);
    startExchange(context, unreadable, Unpooled.EMPTY_BUFFER)
        .respond(reply.withHeader("connection", "close"));
    lingerAndClose(context);
  }

  /// Closes the connection, because the start of the next request is unknown. Closing with unread
  /// input would cause a TCP reset and lose the response, so input is discarded until the client
  /// closes or [#LINGER] elapses.
  private static void lingerAndClose(ChannelHandlerContext context) {
    DuplexChannel channel = (DuplexChannel) context.channel();
    var _ =
        context
            .writeAndFlush(Unpooled.EMPTY_BUFFER)
            .addListener(_ -> {
              var _ = channel.shutdownOutput();
            });
    Runnable close =
        () -> {
          var _ = channel.close();
        };
    var _ = context.executor().schedule(close, LINGER.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// Closes the connection with its next response.
  ///
  /// @param evenIfIdle whether to close it as soon as it is between requests. A new connection, such
  ///     as a probe's, still gets its first response.
  void drain(Channel connection, boolean evenIfIdle) {
    draining = true;
    closesWhenIdle |= evenIfIdle;
    if (closesWhenIdle && hasResponded && current == null && arriving == null) {
      var _ = connection.close();
    }
  }

  private void discardRestOfRequest() {
    if (arriving != null) {
      arriving.body().release();
      arriving = null;
    }
  }

  private void releaseServedBody() {
    if (served != null) {
      served.release();
      served = null;
    }
  }

  private Exchange startExchange(ChannelHandlerContext context, HttpRequest head, ByteBuf body) {
    Exchange exchange = new Http1Exchange(context, head, body);
    current = exchange;
    return exchange;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    discardRestOfRequest();
    releaseServedBody();
    if (current != null) {
      current.markDisconnected();
    }
    context.fireChannelInactive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent && current == null) {
      var _ = context.close();
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof CodecException) {
      LOG.atWarn()
          .addKeyValue("reason", cause.toString())
          .log("closing an HTTP connection that failed");
    } else if (!(cause instanceof IOException)) {
      Faults.logUnexpected(cause);
    }
    var _ = context.close();
  }

  private static Map<String, String> headersOf(HttpRequest request) {
    Map<String, String> headers = new HashMap<>();
    request.headers().forEach(h -> headers.put(h.getKey().toLowerCase(Locale.ROOT), h.getValue()));
    return headers;
  }

  /// Throttles the client by pausing reads, which applies TCP backpressure.
  private final class Sender implements InboundBudget.Sender {
    private final ChannelHandlerContext context;
    private final HttpRequest head;

    Sender(ChannelHandlerContext context, HttpRequest head) {
      this.context = context;
      this.head = head;
    }

    @Override
    public void pause() {
      context.channel().config().setAutoRead(false);
    }

    @Override
    public void resume(long bytes) {
      runIfStillReceiving(() -> context.channel().config().setAutoRead(true));
    }

    @Override
    public void refuse() {
      runIfStillReceiving(() -> {
        Http1Handler.this.refuse(context, head, HttpReply.tooManyRequests());
        context.channel().config().setAutoRead(true);
      });
    }

    private void runIfStillReceiving(Runnable action) {
      context
          .executor()
          .execute(() -> {
            if (arriving != null && arriving.head().equals(head)) {
              action.run();
            }
          });
    }
  }

  private final class Http1Exchange extends Exchange {
    private final ChannelHandlerContext context;
    private final HttpVersion version;
    private final ChunkWriter chunks;

    Http1Exchange(ChannelHandlerContext context, HttpRequest request, ByteBuf body) {
      super(
          HttpCall.of(request.method().name(), request.uri(), headersOf(request), body),
          ClientConnection.of(context.channel()).origin(),
          context);
      this.context = context;
      this.version = request.protocolVersion();
      this.chunks = new ChunkWriter(context);
    }

    @Override
    public void writeFullResponse(HttpReply reply) {
      var response =
          new DefaultFullHttpResponse(
              HttpVersion.HTTP_1_1,
              HttpResponseStatus.valueOf(reply.status()),
              Unpooled.wrappedBuffer(reply.body().asReadOnlyByteBuffer()));
      setHeaders(response, reply.headers());
      HttpUtil.setContentLength(response, reply.body().size());
      var _ = context.writeAndFlush(response).addListener(_ -> readNextRequest());
    }

    @Override
    public void writeHead(int status, Map<String, String> headers) {
      var response =
          new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
      setHeaders(response, headers);
      // HTTP/1.0 has no chunked encoding, so closing the connection ends the response.
      HttpUtil.setTransferEncodingChunked(response, version.isKeepAliveDefault());
      var _ = context.writeAndFlush(response);
    }

    @Override
    public void joinNextWrites(long length) {
      if (version.isKeepAliveDefault()) {
        chunks.beginChunk(length);
      }
    }

    @Override
    public void writeChunk(ByteString bytes, Runnable written) {
      var _ =
          chunks
              .write(bytes)
              .addListener(done -> {
                if (done.isSuccess()) {
                  written.run();
                }
              });
    }

    @Override
    public void writeEnd() {
      var _ =
          context
              .writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
              .addListener(_ -> readNextRequest());
    }

    @Override
    public void abortTransport() {
      var _ = context.close();
    }

    private void setHeaders(HttpResponse response, Map<String, String> headers) {
      HttpHeaders all = response.headers();
      router.commonHeaders(call()).forEach(all::set);
      all.set("date", router.dateHeader());
      headers.forEach(all::set);
      if (draining
          || router.inboundBudget().connectionLimit().isAcceptedOverLimit(context.channel())) {
        all.set("connection", "close");
      }
    }

    /// Resumes reading after the response is written, so that a client that does not read cannot
    /// submit more requests.
    private void readNextRequest() {
      if (equals(current) && arriving == null) {
        held.release();
      }
      current = null;
      releaseServedBody();
      hasResponded = true;
      if (draining) {
        drain(context.channel(), false);
      }
      context.channel().config().setAutoRead(true);
    }
  }
}
