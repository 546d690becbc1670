package io.coxswain.server.frontend.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coxswain.server.base.grpc.GrpcConnection;
import io.coxswain.server.base.grpc.NegotiationEvent;
import io.coxswain.server.frontend.gateway.http.Http1;
import io.coxswain.server.frontend.gateway.limits.ConnectionLimit;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/// Detects a connection's protocol from its first bytes. The HTTP/2 preface selects gRPC. A capital
/// letter, with which every HTTP method begins, selects HTTP/1.1. Anything else closes the
/// connection. The bytes read so far are replayed to the selected handler.
final class ProtocolDetector extends ByteToMessageDecoder {
  private static final ByteBuf PREFACE =
      Unpooled.unreleasableBuffer(
          Unpooled.copiedBuffer("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", US_ASCII).asReadOnly());

  private final GrpcConnection grpc;
  private final Http1 http1;
  private final ConnectionLimit connections;

  /// Holds back gRPC's protocol negotiation event, which is forwarded only if the connection is
  /// HTTP/2.
  private final NegotiationEvent negotiation = new NegotiationEvent();

  ProtocolDetector(GrpcConnection grpc, Http1 http1, ConnectionLimit connections) {
    this.grpc = grpc;
    this.http1 = http1;
    this.connections = connections;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    negotiation.holdIfNegotiationEvent(context, event);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    int seen = Math.min(in.readableBytes(), PREFACE.readableBytes());
    boolean prefaceSoFar = ByteBufUtil.equals(in, in.readerIndex(), PREFACE, 0, seen);
    byte first = in.getByte(in.readerIndex());
    if (prefaceSoFar && seen < PREFACE.readableBytes()) {
      return; // Wait for more bytes: "P" starts both the preface and POST.
    }
    if (prefaceSoFar && connections.tryAdmitHttp2(context.channel())) {
      switchToGrpc(context);
    } else if (!prefaceSoFar && first >= 'A' && first <= 'Z') {
      switchToHttp1(context);
    } else {
      in.skipBytes(in.readableBytes());
      var _ = context.close();
      return;
    }
    context.pipeline().remove(this);
  }

  /// Adds gRPC's handler and fires the negotiation event before this handler is removed. Otherwise
  /// the replayed bytes would reach gRPC's write-buffering handler.
  private void switchToGrpc(ChannelHandlerContext context) {
    context.pipeline().addAfter(context.name(), null, grpc.grpcHandler());
    negotiation.fire(context);
  }

  /// Detaches gRPC, whose handshake timer would otherwise close the connection while it is in use.
  /// Also removes gRPC's write-buffering handler, which is last in the pipeline.
  private void switchToHttp1(ChannelHandlerContext context) {
    grpc.detach();
    context.pipeline().removeLast();
    http1.install(context);
  }
}
