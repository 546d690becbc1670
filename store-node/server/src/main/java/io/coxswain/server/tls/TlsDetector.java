package io.coxswain.server.tls;

import com.google.common.net.HostAndPort;
import io.coxswain.server.grpc.NegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// First handler of a new connection: begins TLS if the first byte is that of a ClientHello. What comes in the clear goes on only where
/// that is allowed, else it is closed, and so is who says nothing.
public final class TlsDetector extends ByteToMessageDecoder {
  private static final byte HANDSHAKE = 0x16;

  /// etcd's limit; a client that never ends its handshake holds no connection.
  private static final long HANDSHAKE_MILLIS_MAX = 10_000;

  private final TlsContexts contexts;
  private final boolean plainToo;
  private final Function<NettyContexts, SslContext> protocols;
  private final ChannelHandler next;

  private @Nullable Future<?> patience;

  /// gRPC's own event, which has to reach `next`.
  private final NegotiationEvent negotiation = new NegotiationEvent();

  /// @param plainToo whether the address is also that of an http URL
  /// @param protocols picks the context that offers what `next` speaks
  /// @param next takes over when the connection is secure, or plain
  TlsDetector(
      TlsContexts contexts,
      boolean plainToo,
      Function<NettyContexts, SslContext> protocols,
      ChannelHandler next) {
    this.protocols = protocols;
    this.contexts = contexts;
    this.plainToo = plainToo;
    this.next = next;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    patience =
        context
            .executor()
            .schedule(
                () -> {
                  var _ = context.close();
                },
                HANDSHAKE_MILLIS_MAX,
                TimeUnit.MILLISECONDS);
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext context) {
    if (patience != null) {
      patience.cancel(false);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    negotiation.holdOrPass(context, event);
  }

  /// The next handler comes before this one goes, because what was read is replayed to it then.
  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.getByte(in.readerIndex()) == HANDSHAKE) {
      SslHandler tls =
          protocols.apply(contexts.incoming(hostOf(context))).newHandler(context.alloc());
      tls.setHandshakeTimeoutMillis(HANDSHAKE_MILLIS_MAX);
      context.pipeline().addAfter(context.name(), null, new Handshake());
      context.pipeline().addAfter(context.name(), null, tls);
    } else if (plainToo) {
      contexts.plaintext().came(context.channel());
      context.pipeline().addAfter(context.name(), null, next);
      negotiation.fire(context);
    } else {
      in.skipBytes(in.readableBytes());
      contexts.plaintextRefused(hostOf(context), addressOf(context));
      var _ = context.close();
      return;
    }
    context.pipeline().remove(this);
  }

  /// All clients of a unix socket count as one host.
  private static String hostOf(ChannelHandlerContext context) {
    return context.channel().remoteAddress() instanceof InetSocketAddress remote
        ? remote.getHostString()
        : "unix";
  }

  private static String addressOf(ChannelHandlerContext context) {
    return context.channel().remoteAddress() instanceof InetSocketAddress remote
        ? HostAndPort.fromParts(remote.getHostString(), remote.getPort()).toString()
        : "unix";
  }

  /// Waits for the end of the handshake.
  private final class Handshake extends ChannelInboundHandlerAdapter {
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof SslHandshakeCompletionEvent end) {
        if (end.isSuccess()) {
          SSLSession session = context.pipeline().get(SslHandler.class).engine().getSession();
          context.pipeline().replace(this, null, next);
          negotiation.fireSecured(context, session);
        } else {
          contexts.incomingFailed(hostOf(context), addressOf(context), end.cause());
          var _ = context.close();
        }
      } else {
        context.fireUserEventTriggered(event);
      }
    }

    /// A refused handshake is the client's trouble; it has been told by an alert.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      var _ = context.close();
    }
  }
}
