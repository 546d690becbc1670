package io.coxswain.server.tls;

import io.coxswain.server.platform.OwnProcessFilter;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslContext;
import java.util.Optional;
import java.util.function.Function;

/// Whether the connections to one address are wrapped in TLS: all, none, or those that begin so, where it is the address of an http URL and of an https
/// URL.
///
/// @param tls empty: none
/// @param plain whether what comes in the clear is served
/// @param ownProcessOnly whether connections from other processes are closed unread
public record PortSecurity(Optional<TlsContexts> tls, boolean plain, boolean ownProcessOnly) {
  /// Everything in the clear.
  public static final PortSecurity NONE = new PortSecurity(Optional.empty(), true);

  public PortSecurity(Optional<TlsContexts> tls, boolean plain) {
    this(tls, plain, false);
  }

  public PortSecurity withOwnProcessOnly(boolean only) {
    return new PortSecurity(tls, plain, only);
  }

  /// The first handler of a connection.
  ///
  /// @param next takes over when the connection is as it should be
  public ChannelHandler before(ChannelHandler next) {
    return before(next, NettyContexts::accepting);
  }

  /// As [#before(ChannelHandler)], for a port that speaks only HTTP/1.1.
  public ChannelHandler beforeHttp1(ChannelHandler next) {
    return before(next, NettyContexts::acceptingHttp1);
  }

  private ChannelHandler before(
      ChannelHandler next, Function<NettyContexts, SslContext> protocols) {
    ChannelHandler first =
        tls.<ChannelHandler>map(contexts -> new TlsDetector(contexts, plain, protocols, next))
            .orElse(next);
    return ownProcessOnly ? new OwnProcessFilter(first) : first;
  }

  /// For log lines.
  @Override
  public String toString() {
    return tls.isEmpty() ? "plain" : plain ? "TLS and plain" : "TLS";
  }
}
