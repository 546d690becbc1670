package io.coxswain.server.base.config;

import static io.coxswain.server.base.config.Flag.*;

import io.coxswain.server.base.world.Endpoint;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/// Reads a member's listen and advertise URLs.
final class MemberUrlFlags {
  private static final String WILDCARD_ADDRESS = "0.0.0.0";

  private final Settings settings;
  private final Machine machine;

  MemberUrlFlags(Settings settings, Machine machine) {
    this.settings = settings;
    this.machine = machine;
  }

  /// @param initialPeerUrls this member's peer URLs in `--initial-cluster`; empty if it is not there
  NodeConfig.Urls read(List<URI> initialPeerUrls) {
    List<URI> listenPeer = listenUrls(LISTEN_PEER_URLS);
    List<URI> listenClient = listenUrls(LISTEN_CLIENT_URLS);
    boolean asListed = !settings.has(INITIAL_ADVERTISE_PEER_URLS) && !initialPeerUrls.isEmpty();
    return new NodeConfig.Urls(
        listenPeer,
        listenClient,
        listenUrls(LISTEN_CLIENT_HTTP_URLS),
        listenUrls(LISTEN_METRICS_URLS),
        asListed ? initialPeerUrls : advertiseUrls(INITIAL_ADVERTISE_PEER_URLS, listenPeer),
        advertiseUrls(ADVERTISE_CLIENT_URLS, listenClient));
  }

  private List<URI> listenUrls(Flag flag) {
    return UrlList.parseListenUrls(flag, settings.get(flag));
  }

  /// The URLs to advertise. The default is localhost, which other hosts cannot reach. If the flag
  /// is unset and the member listens on 0.0.0.0, the host's address is advertised instead, as in
  /// etcd (`UpdateDefaultClusterFromName`).
  private List<URI> advertiseUrls(Flag flag, List<URI> listening) {
    Optional<URI> reachable =
        settings.has(flag)
            ? Optional.empty()
            : Endpoint.of(listening.getFirst())
                .filter(endpoint -> endpoint.host().equals(WILDCARD_ADDRESS))
                .flatMap(endpoint ->
                    machine.address().map(host -> new Endpoint(host, endpoint.port()).toUrl()));
    return reachable.map(List::of).orElseGet(() -> UrlList.parse(flag, settings.get(flag)));
  }
}
