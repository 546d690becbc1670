package io.coxswain.server.base.grpc;

import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalGracefulServerCloseCommand;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.util.AsciiString;
import java.util.function.Function;

/// A connection that a gRPC server has accepted, before its protocol is known.
public final class GrpcConnection {
  private static final AsciiString HTTP = AsciiString.cached("http");

  private final GrpcHttp2ConnectionHandler grpc;

  private GrpcConnection(GrpcHttp2ConnectionHandler grpc) {
    this.grpc = grpc;
  }

  /// Makes credentials that replace gRPC's own protocol negotiation.
  ///
  /// @param firstHandler makes the handler that receives the first bytes of each new connection
  public static ServerCredentials credentialsWithHandler(
      Function<GrpcConnection, ChannelHandler> firstHandler) {
    return InternalNettyServerCredentials.create(new Negotiator(firstHandler));
  }

  /// Sends `GOAWAY` in two steps, so that requests already in flight are still accepted. Does
  /// nothing unless gRPC serves the connection.
  public static void goAway(Channel connection, String reason) {
    if (connection.pipeline().get(GrpcHttp2ConnectionHandler.class) != null) {
      var _ = connection.writeAndFlush(InternalGracefulServerCloseCommand.create(reason));
    }
  }

  /// gRPC's HTTP/2 codec for this connection.
  public Http2ConnectionHandler http2() {
    return grpc;
  }

  /// Makes the handler that gives the connection to gRPC when it receives the [NegotiationEvent].
  public ChannelHandler grpcHandler() {
    return InternalProtocolNegotiators.grpcNegotiationHandler(grpc);
  }

  /// Makes gRPC forget the connection and stop its handshake timer.
  public void detach() {
    grpc.notifyUnused();
  }

  private record Negotiator(Function<GrpcConnection, ChannelHandler> firstHandler)
      implements InternalProtocolNegotiator.ProtocolNegotiator {
    @Override
    public AsciiString scheme() {
      return HTTP;
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
      return InternalProtocolNegotiators.waitUntilActiveHandler(
          firstHandler.apply(new GrpcConnection(grpc)), grpc.getNegotiationLogger());
    }

    @Override
    public void close() {}
  }
}
