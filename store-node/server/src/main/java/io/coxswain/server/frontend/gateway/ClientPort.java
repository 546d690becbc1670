package io.coxswain.server.frontend.gateway;

import io.coxswain.api.error.MalformedMessages;
import io.coxswain.server.base.platform.Sockets;
import io.coxswain.server.frontend.api.ClientApi;
import io.coxswain.server.frontend.gateway.http.Http1;
import io.coxswain.server.frontend.gateway.limits.InboundBudget;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A listening port that serves gRPC. Unless HTTP has a separate port, it also serves the HTTP
/// endpoints and the JSON API, over HTTP/1.1 or HTTP/2.
public final class ClientPort {
  /// A connection is closed if it has not sent a complete preface within this time. The value is
  /// etcd's TLS handshake timeout.
  private static final Duration HANDSHAKE_MAX = Duration.ofSeconds(10);

  private final Server server;

  private ClientPort(Server server) {
    this.server = server;
  }

  /// @param listening creates the listening channel
  /// @param negotiation sets up each new connection; see [PortNegotiator]
  static ClientPort open(
      SocketAddress address,
      NettyLoops loops,
      ChannelFactory<ServerChannel> listening,
      ClientApi api,
      List<ServerServiceDefinition> services,
      ServerCredentials negotiation,
      PortLimits limits)
      throws IOException {
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(address, negotiation)
            .channelFactory(listening)
            .bossEventLoopGroup(loops.group())
            .workerEventLoopGroup(loops.group())
            .withChildOption(ChannelOption.SO_KEEPALIVE, Sockets.keepAliveOption(address))
            .directExecutor()
            .addServices(
                services.stream()
                    .map(service -> ServerInterceptors.intercept(service, new ParsedRequests()))
                    .map(MalformedMessages::refusedBy)
                    .toList())
            .maxInboundMessageSize(api.maxInboundMessageBytes())
            .maxInboundMetadataSize(Http1.HEAD_BYTES_MAX)
            .flowControlWindow(InboundBudget.WINDOW_BYTES)
            .maxConcurrentCallsPerConnection(limits.concurrentStreamsMax())
            .handshakeTimeout(HANDSHAKE_MAX.toMillis(), TimeUnit.MILLISECONDS)
            .permitKeepAliveTime(limits.keepAliveMinTime().toNanos(), TimeUnit.NANOSECONDS);
    api.tracers().forEach(builder::addStreamTracerFactory);
    if (!limits.keepAliveInterval().isZero()) {
      builder
          .keepAliveTime(limits.keepAliveInterval().toNanos(), TimeUnit.NANOSECONDS)
          .keepAliveTimeout(limits.keepAliveTimeout().toNanos(), TimeUnit.NANOSECONDS);
    }
    try {
      return new ClientPort(builder.build().start());
    } catch (IOException inUse) {
      throw new IOException(
          "Cannot listen for clients on %s, because %s. Choose another --listen-client-urls, or stop the process that uses the address"
              .formatted(address, inUse.getCause() != null ? inUse.getCause() : inUse.getMessage()),
          inUse);
    }
  }

  /// Returns the bound address, with the actual port if port 0 was requested.
  public SocketAddress address() {
    return server.getListenSockets().getFirst();
  }

  /// Stops accepting connections and calls. Running calls continue.
  void stopAccepting() {
    server.shutdown();
  }

  /// Returns whether all calls have ended within `timeout`.
  boolean awaitCalls(Duration timeout) throws InterruptedException {
    return server.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  void close() {
    server.shutdownNow();
  }
}
