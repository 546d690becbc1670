package io.coxswain.operator.storeclient;

import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// One connection per member, kept while it is used. A pod that comes back has a new address, so old
/// entries are only ever dropped: the least recently used beyond [#CHANNELS_MAX].
final class Channels implements AutoCloseable {
  /// The members of three thousand clusters. With more members than channels, each call would cost another one its connection.
  static final int CHANNELS_MAX = 9 * 1024;

  /// An idle channel closes its connection and reconnects at the next call.
  private static final long IDLE_SECONDS = 60;

  /// A member whose machine is gone says no goodbye, and a stream on which it would tell of a new leader waits for ever. Members take a ping every 5 s.
  private static final long PING_SECONDS = 30;

  /// Describes of large clusters stay far below this.
  static final int INBOUND_BYTES_MAX = 4 << 20;

  /// Its value differs in every call, so it would fill each connection's HPACK table, which takes 10 KiB of heap.
  private static final Metadata.Key<String> TIMEOUT_HEADER =
      Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER);

  private final Map<Endpoint, ManagedChannel> open = new LinkedHashMap<>(16, 0.75f, true);
  private final List<ClientInterceptor> interceptors;

  Channels(List<ClientInterceptor> interceptors) {
    this.interceptors = interceptors;
  }

  synchronized ManagedChannel to(Endpoint endpoint) {
    ManagedChannel channel = open.computeIfAbsent(endpoint, this::connect);
    if (open.size() > CHANNELS_MAX) {
      var eldest = open.entrySet().iterator();
      eldest.next().getValue().shutdown();
      eldest.remove();
    }
    return channel;
  }

  /// The next call resolves the name and connects again.
  synchronized void drop(Endpoint endpoint) {
    Optional.ofNullable(open.remove(endpoint)).ifPresent(ManagedChannel::shutdownNow);
  }

  private ManagedChannel connect(Endpoint endpoint) {
    return secured(endpoint)
        // Members are in this cluster, whatever proxy the process was told to use.
        .proxyDetector(_ -> null)
        .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS)
        .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(MemberDeadlines.PING.toMillis(), TimeUnit.MILLISECONDS)
        .maxInboundMessageSize(INBOUND_BYTES_MAX)
        .neverIndexMetadataKey(TIMEOUT_HEADER)
        .intercept(interceptors)
        .build();
  }

  private static NettyChannelBuilder secured(Endpoint endpoint) {
    NettyChannelBuilder channel = NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port());
    if (endpoint.identity().isEmpty()) {
      return channel.usePlaintext();
    }
    try {
      MemberTls.Managers managers = MemberTls.of(endpoint.identity().get());
      return channel.sslContext(
          GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
              .keyManager(managers.key())
              .trustManager(managers.trust())
              .build());
    } catch (IOException unusable) {
      throw Status.UNAVAILABLE
          .withDescription(unusable.getMessage())
          .withCause(unusable)
          .asRuntimeException();
    }
  }

  @Override
  public synchronized void close() {
    open.values().forEach(ManagedChannel::shutdownNow);
    open.clear();
  }
}
