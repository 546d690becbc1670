package io.coxswain.server.peer;

import io.coxswain.api.peer.Envelope;
import io.coxswain.server.world.Network.Purpose;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetSocketAddress;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// The calling end of a connection that carries [Frames].
final class FrameStream implements OutgoingStream {
  private final LinkContext context;
  private final Purpose purpose;
  private final URI address;
  private final InetSocketAddress remote;
  private @Nullable Channel socket;

  /// @param address decides about TLS, and names the host that the certificate must be valid for
  /// @param remote where a gRPC stream has found the member
  FrameStream(LinkContext context, Purpose purpose, URI address, InetSocketAddress remote) {
    this.context = context;
    this.purpose = purpose;
    this.address = address;
    this.remote = remote;
  }

  @Override
  public void open(Envelope first, Listener listener) {
    ChannelFuture connecting =
        context
            .dialer()
            .connect(
                address,
                remote,
                context.group(purpose),
                new Frames(context.settings().messageBytesMax()),
                new Responses(listener));
    Channel channel = connecting.channel();
    socket = channel;
    var _ =
        connecting.addListener(connected -> {
          if (connected.isSuccess()) {
            var _ = channel.write(channel.alloc().ioBuffer(1).writeByte(Frames.preface(purpose)));
            write(first);
            flush();
          } else {
            listener.onEnd(failed(connected.cause()));
          }
        });
  }

  private static Status failed(Throwable cause) {
    return Status.UNAVAILABLE.withDescription(cause.toString()).withCause(cause);
  }

  @Override
  public @Nullable Channel socket() {
    return socket;
  }

  @Override
  public boolean isReady() {
    return socket != null && socket.isWritable();
  }

  @Override
  public void write(Envelope envelope) {
    if (socket != null) {
      Frames.write(socket, envelope);
    }
  }

  @Override
  public void flush() {
    if (socket != null) {
      socket.flush();
    }
  }

  /// Closing here could reset the connection, and lose what the other side has not read yet.
  @Override
  public void finish() {
    if (socket != null) {
      Frames.writeEnd(socket);
      flush();
    }
  }

  @Override
  public void close() {
    if (socket != null) {
      var _ = socket.close();
    }
  }

  /// Events that a write can cause become tasks, so that the link is not entered again while it writes.
  private static final class Responses extends SimpleChannelInboundHandler<Envelope> {
    private final Listener listener;

    Responses(Listener listener) {
      super(Envelope.class);
      this.listener = listener;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Envelope envelope) {
      listener.onEnvelope(envelope);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      if (context.channel().isWritable()) {
        context.executor().execute(listener::onReady);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      context.executor().execute(() -> listener.onEnd(failed(failure)));
      var _ = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      listener.onEnd(Status.UNAVAILABLE.withDescription("the peer closed the connection"));
    }
  }
}
