package io.coxswain.server.cluster.discovery;

import io.coxswain.server.base.config.InitialCluster;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.config.SrvSettings;
import io.coxswain.server.base.config.TlsSettings;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/// Reads the member list from DNS SRV records (`--discovery-srv`).
///
/// @param sameAddress whether two URLs lead to the same address and port
public record SrvDiscovery(Resolver resolver, BiPredicate<URI, URI> sameAddress) {
  /// Looks up SRV records.
  public interface Resolver {
    /// Returns each record's `host:port`.
    List<String> lookUp(String name) throws IOException;
  }

  /// Returns the members, or [InitialCluster#unavailable] with the reason. A target that does not
  /// resolve yet is included, so that all members derive the same cluster ID.
  public InitialCluster findMembers(NodeConfig config, SrvSettings srv) {
    List<URI> urls = new ArrayList<>();
    try {
      for (String scheme : List.of("https", "http")) {
        resolver
            .lookUp(srv.recordName(scheme))
            .forEach(target -> urls.add(URI.create(scheme + "://" + target)));
      }
    } catch (IOException | IllegalArgumentException failed) {
      return failure(failed.getMessage() + ". Check DNS, and start the member again.");
    }
    TlsSettings tls = config.tls().peers();
    if (tls.own().isPresent() && tls.trustedCaFile().isEmpty() && tls.selfSigned().isEmpty()) {
      return failure(
          "a forged record could name any host with a public certificate. Set"
              + " --peer-trusted-ca-file.");
    }
    List<URI> advertised = config.urls().advertisePeer();
    Map<String, List<URI>> members = new LinkedHashMap<>();
    for (URI url : urls.stream().distinct().toList()) {
      List<URI> own = advertised.stream().filter(each -> sameAddress.test(each, url)).toList();
      if (own.isEmpty()) {
        // Use the URL as another member's name. Its real name is unknown until it runs and
        // publishes it.
        members.put(url.toString(), List.of(url));
      } else if (own.stream().anyMatch(each -> each.getScheme().equals(url.getScheme()))) {
        members.computeIfAbsent(config.name(), _ -> new ArrayList<>()).add(url);
      }
    }
    return members.containsKey(config.name())
        ? new InitialCluster(members, "")
        : failure(
            "%s and %s list %s, but not this member's %s. Correct the records or --initial-advertise-peer-urls."
                .formatted(srv.recordName("https"), srv.recordName("http"), urls, advertised));
  }

  private static InitialCluster failure(String reason) {
    return InitialCluster.unavailable("--discovery-srv: " + reason);
  }
}
