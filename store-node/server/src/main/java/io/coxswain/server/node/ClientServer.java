package io.coxswain.server.node;

import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.tls.TlsContexts;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.Randomness;
import io.coxswain.server.cluster.health.ClientConnections;
import io.coxswain.server.frontend.api.ClientApi;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.gateway.ClientGateway;
import io.coxswain.server.frontend.gateway.ClientPort;
import io.coxswain.server.frontend.gateway.HttpPort;
import io.coxswain.server.frontend.gateway.NettyLoops;
import io.coxswain.server.frontend.gateway.PortLimits;
import io.coxswain.server.statemachine.validation.ApiLimits;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Owns the client ports and the API that serves them.
final class ClientServer implements ClientConnections {
  private static final Logger LOG = LoggerFactory.getLogger(ClientServer.class);

  private final ClientGateway gateway;
  private final ClientApi api;
  private final NettyLoops loops;
  private volatile boolean closing;

  /// @param extraServices services to serve in addition to etcd's
  ClientServer(
      NodeConfig config,
      ApiBackend backend,
      List<ServerServiceDefinition> extraServices,
      NettyLoops loops,
      Clock clock,
      Randomness randomness,
      Metrics metrics)
      throws IOException {
    this.loops = loops;
    // Link the probe's code now. A starved member would need seconds for that.
    var _ = loops.probe();
    ApiLimits limits =
        new ApiLimits(config.limits().maxRequestBytes(), config.limits().maxTxnOps());
    api =
        new ClientApi(
            backend,
            limits,
            loops,
            randomness,
            new ClientApi.CallMetricsSettings(metrics, clock, config.features().extensiveMetrics()),
            config.features().redirectClients());
    NodeConfig.Grpc grpc = config.grpc();
    PortLimits portLimits =
        new PortLimits(
            (int) Math.min(grpc.maxConcurrentStreams(), Integer.MAX_VALUE),
            grpc.keepaliveMinTime(),
            grpc.keepaliveTimeout().isZero() ? Duration.ZERO : grpc.keepaliveInterval(),
            grpc.keepaliveTimeout(),
            config.features().json(),
            config.features().browsers());
    gateway = new ClientGateway(loops, api, extraServices, backend, metrics, clock, portLimits);
  }

  ClientGateway gateway() {
    return gateway;
  }

  /// Opens every port.
  ///
  /// @param tls the TLS contexts for https URLs; empty if there are no such URLs
  /// @param ownProcessOnly whether the client URLs reject other processes
  /// @throws io.coxswain.server.base.fault.StoreFault if an address cannot be bound
  void openPorts(NodeConfig.Urls urls, Optional<TlsContexts> tls, boolean ownProcessOnly) {
    boolean separateHttpPort = !urls.listenClientHttp().isEmpty();
    ListenPorts.PortOpener<ClientPort> opening =
        separateHttpPort ? gateway::openGrpc : gateway::open;
    ListenPorts.openAll(
        urls.listenClient(),
        "--listen-client-urls",
        tls,
        (address, security) -> opening.open(address, security.withOwnProcessOnly(ownProcessOnly)),
        (port, security) ->
            LOG.atInfo()
                .addKeyValue("address", port.address())
                .addKeyValue("security", security)
                .log("listening for clients"));
    openHttpPorts(urls.listenClientHttp(), "--listen-client-http-urls", tls, gateway::openHttp);
    openHttpPorts(urls.listenMetrics(), "--listen-metrics-urls", tls, gateway::openMetrics);
  }

  private static void openHttpPorts(
      List<URI> urls,
      String flag,
      Optional<TlsContexts> tls,
      ListenPorts.PortOpener<HttpPort> opener) {
    ListenPorts.openAll(
        urls,
        flag,
        tls,
        opener,
        (port, security) ->
            LOG.atInfo()
                .addKeyValue("address", port.address())
                .addKeyValue("security", security)
                .log("listening for HTTP only"));
  }

  /// Ends the streams that require a leader. Does nothing while this member is stopping: if it was
  /// removed, the cluster still has a leader, so clients should see a closed connection and fail
  /// over.
  void endStreamsThatRequireLeader() {
    if (!closing) {
      api.endStreamsThatRequireLeader();
    }
  }

  @Override
  public CompletableFuture<Void> probeLoops() {
    return loops.probe();
  }

  @Override
  public Map<String, Integer> countByHost() {
    return gateway.goClientHosts().countConnections();
  }

  @Override
  public void evict(Set<String> hosts, boolean reset) {
    gateway.goClientHosts().evict(hosts, reset);
  }

  /// See [ClientGateway#drain].
  boolean drain(Duration timeout) throws InterruptedException {
    closing = true;
    return gateway.drain(timeout);
  }

  /// Stops accepting connections and waits up to `grace` for in-flight calls.
  void close(Duration grace) {
    closing = true;
    gateway.close(grace);
  }
}
