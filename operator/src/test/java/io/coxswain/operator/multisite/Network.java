package io.coxswain.operator.multisite;

import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.view.SecretView;
import java.net.URI;
import java.security.Principal;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Routes, partitions and mutual TLS at the peer ports.
final class Network {
  /// Whether pod addresses are routed between sites, so that members connect despite a wrong URL.
  boolean dialsBack;

  private final List<ModelSite> sites;
  private final Set<List<ModelSite>> cuts = new HashSet<>();
  private final Map<SecretView, Identity> parsed = new HashMap<>();

  private record Identity(Principal issuer, Set<Principal> trusted, Set<String> hosts) {
    boolean has(String host) {
      return hosts.contains(host) || hosts.contains("*" + host.substring(host.indexOf('.')));
    }
  }

  Network(List<ModelSite> sites) {
    this.sites = sites;
  }

  void cut(ModelSite one, ModelSite other) {
    cuts.add(List.of(one, other));
    cuts.add(List.of(other, one));
  }

  void heal() {
    cuts.clear();
  }

  /// The member that accepts a connection to a host with this certificate.
  MemberCallResult<StoreMember> dial(ModelSite from, SecretView certificate, String host) {
    Optional<StorePod> target =
        sites.stream()
            .filter(site -> !cuts.contains(List.of(from, site)))
            .flatMap(site -> site.resolve(from, host).stream())
            .filter(pod -> pod.process().isPresent())
            .findFirst();
    if (target.isEmpty()) {
      return new MemberCallResult.Unreachable<>("no connection");
    }
    StorePod pod = target.get();
    Identity client = parsed.computeIfAbsent(certificate, Network::parse);
    Identity server = parsed.computeIfAbsent(pod.mounted, Network::parse);
    return client.trusted().contains(server.issuer())
            && server.trusted().contains(client.issuer())
            && server.has(host)
            && client.has(pod.flag("--peer-cert-allowed-hostname="))
        ? new MemberCallResult.Answered<>(pod.member())
        : new MemberCallResult.Unreachable<>("TLS handshake failed");
  }

  Optional<StoreMember> dial(StorePod from, String url) {
    return dial(from.site, from.mounted, URI.create(url).getHost())
        .response()
        .or(() -> dialBack(from, url));
  }

  private Optional<StoreMember> dialBack(StorePod from, String url) {
    return from.process()
        .filter(_ -> dialsBack)
        .flatMap(caller -> caller.group.at(url).filter(peer -> peer.reaches.contains(caller)))
        .filter(peer -> peer.pod.isPresent() && !cuts.contains(List.of(from.site, peer.home)));
  }

  private static Identity parse(SecretView secret) {
    X509Certificate certificate = secret.keyedCertificate().orElseThrow().certificate();
    try {
      return new Identity(
          certificate.getIssuerX500Principal(),
          secret.trustedCas().stream()
              .map(X509Certificate::getSubjectX500Principal)
              .collect(Collectors.toSet()),
          certificate.getSubjectAlternativeNames().stream()
              .map(name -> String.valueOf(name.get(1)))
              .collect(Collectors.toSet()));
    } catch (CertificateParsingException invalid) {
      throw new AssertionError(invalid);
    }
  }
}
