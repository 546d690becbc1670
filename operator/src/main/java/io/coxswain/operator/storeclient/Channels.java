package io.coxswain.operator.storeclient;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// An LRU cache of at most [#CHANNELS_MAX] gRPC channels, one per endpoint. A recreated pod has a
/// new address, so its old entry is never updated and is eventually evicted.
final class Channels implements AutoCloseable {
  /// The cache size, which is enough for 3,000 three-member clusters. If the operator had more
  /// members than this, every call would evict another member's connection.
  static final int CHANNELS_MAX = 9 * 1024;

  /// An idle channel closes its connection and reconnects at the next call.
  private static final long IDLE_SECONDS = 60;

  /// The keepalive interval. A failed host does not close its connections, so a leader watch would
  /// otherwise hang forever. Members allow at most one ping every 5 s.
  private static final long PING_SECONDS = 30;

  /// The size limit of a response. Describe responses stay far below it, even for large clusters.
  static final int INBOUND_BYTES_MAX = 4 << 20;

  /// The header that is excluded from HPACK indexing. Its value differs in every call, so it would
  /// fill each connection's HPACK table, which takes 10 KiB of heap.
  private static final Metadata.Key<String> TIMEOUT_HEADER =
      Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER);

  private final Map<Endpoint, ManagedChannel> open = new LinkedHashMap<>(16, 0.75f, true);
  private final List<ClientInterceptor> interceptors;

  Channels(List<ClientInterceptor> interceptors) {
    this.interceptors = interceptors;
  }

  synchronized ManagedChannel channelFor(Endpoint endpoint) {
    ManagedChannel channel = open.computeIfAbsent(endpoint, this::connect);
    if (open.size() > CHANNELS_MAX) {
      var eldest = open.entrySet().iterator();
      eldest.next().getValue().shutdown();
      eldest.remove();
    }
    return channel;
  }

  /// Closes the endpoint's channel, so that the next call resolves the name and connects again.
  synchronized void drop(Endpoint endpoint) {
    Optional.ofNullable(open.remove(endpoint)).ifPresent(ManagedChannel::shutdownNow);
  }

  private ManagedChannel connect(Endpoint endpoint) {
    return NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port(), credentials(endpoint))
        // Always connect to members directly, even if the process has a proxy configured.
        .proxyDetector(_ -> null)
        .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS)
        .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(MemberDeadlines.PING.toMillis(), TimeUnit.MILLISECONDS)
        .maxInboundMessageSize(INBOUND_BYTES_MAX)
        .neverIndexMetadataKey(TIMEOUT_HEADER)
        .intercept(interceptors)
        .build();
  }

  private static ChannelCredentials credentials(Endpoint endpoint) {
    try {
      return endpoint.identity().isEmpty()
          ? InsecureChannelCredentials.create()
          : endpoint.identity().get().credentials().grpcChannelCredentials();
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
