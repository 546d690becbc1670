package io.coxswain.server.cluster.peer;

import io.coxswain.server.base.grpc.GrpcConnection;
import io.coxswain.server.base.grpc.NegotiationEvent;
import io.coxswain.server.base.world.Network.Purpose;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/// Routes an accepted connection to [IncomingFrames] or to gRPC, depending on its first byte after
/// the TLS handshake. gRPC's handshake timer closes a connection that sends nothing.
final class FrameDetector extends ByteToMessageDecoder {
  private final GrpcConnection grpc;
  private final LinkContext member;
  private final PeerService service;
  private final ReadBarrier readBarrier;
  private final NegotiationEvent negotiation = new NegotiationEvent();

  FrameDetector(
      GrpcConnection grpc, LinkContext member, PeerService service, ReadBarrier readBarrier) {
    this.grpc = grpc;
    this.member = member;
    this.service = service;
    this.readBarrier = readBarrier;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    negotiation.holdIfNegotiationEvent(context, event);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    service.socketReads().observe(context.channel());
    for (Purpose purpose : Purpose.values()) {
      if (in.getByte(in.readerIndex()) == Frames.preface(purpose)) {
        in.skipBytes(1);
        acceptFrames(context, purpose);
        return;
      }
    }
    context.pipeline().addAfter(context.name(), null, grpc.grpcHandler());
    negotiation.fire(context);
    context.pipeline().remove(this);
  }

  private void acceptFrames(ChannelHandlerContext context, Purpose purpose) {
    EventLoop loop = member.eventLoopsFor(purpose).next();
    readBarrier.addLoop(loop);
    grpc.detach();
    context.pipeline().removeLast(); // Removes gRPC's write buffer.
    context
        .pipeline()
        .addLast(
            new Frames(member.settings().messageBytesMax()),
            new IncomingFrames(context.channel(), purpose, loop, service));
    context.pipeline().remove(this);
  }
}
