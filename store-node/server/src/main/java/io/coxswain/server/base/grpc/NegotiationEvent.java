package io.coxswain.server.base.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.InternalChannelz;
import io.grpc.SecurityLevel;
import io.grpc.internal.GrpcAttributes;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.channel.ChannelHandlerContext;
import javax.net.ssl.SSLSession;

/// Holds back the event that gRPC sends through the pipeline of a new connection, until the next handler is in place.
public final class NegotiationEvent {
  private ProtocolNegotiationEvent held = InternalProtocolNegotiationEvent.getDefault();

  /// Holds back gRPC's protocol negotiation event, and passes any other event to the next handler.
  public void holdIfNegotiationEvent(ChannelHandlerContext context, Object event) {
    if (event instanceof ProtocolNegotiationEvent negotiation) {
      held = negotiation;
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  /// Passes the event on to the next handler.
  public void fire(ChannelHandlerContext context) {
    context.fireUserEventTriggered(held);
  }

  /// Passes the event on with the TLS session, from which calls get the peer's certificate.
  public void fireWithTlsSession(ChannelHandlerContext context, SSLSession session) {
    Attributes attributes =
        InternalProtocolNegotiationEvent.getAttributes(held).toBuilder()
            .set(GrpcAttributes.ATTR_SECURITY_LEVEL, SecurityLevel.PRIVACY_AND_INTEGRITY)
            .set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session)
            .build();
    context.fireUserEventTriggered(
        InternalProtocolNegotiationEvent.withSecurity(
            InternalProtocolNegotiationEvent.withAttributes(held, attributes),
            new InternalChannelz.Security(new InternalChannelz.Tls(session))));
  }
}
