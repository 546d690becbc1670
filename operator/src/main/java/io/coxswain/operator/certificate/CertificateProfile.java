package io.coxswain.operator.certificate;

import io.coxswain.certificates.CertificateTemplate.Usage;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.view.CertificatePlane;
import io.coxswain.operator.view.ClientAddresses;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SiteUrls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The host names and key usages that the members' server or peer certificate needs, whoever issues
/// it.
///
/// @param hosts all hosts that it should be valid for
/// @param required the subset without which connections from members or the operator would fail
public record CertificateProfile(List<String> hosts, List<String> required, Set<Usage> usages) {

  /// Derives the profile from the current spec.
  public static CertificateProfile of(ClusterView view, CertificatePlane plane) {
    ClusterNames names = view.names();
    // Each member's DNS name is a subdomain of the peer Service's name.
    List<String> members =
        serviceNames(names, names.peerService())
            .flatMap(host -> Stream.of(host, "*." + host))
            .toList();
    if (plane == CertificatePlane.PEER) {
      return new CertificateProfile(
          withSiteHosts(view, members, SiteUrls.PODS_MAX),
          withSiteHosts(
              view, List.of(names.peerHost(), names.host("*")), view.spec().wantedReplicas()),
          Set.of(Usage.values()));
    }
    List<String> hosts = new ArrayList<>(List.of("localhost", "127.0.0.1", "::1"));
    serviceNames(names, names.clientService()).forEach(hosts::add);
    hosts.addAll(members);
    Optional.ofNullable(view.spec().tls()).map(TlsSpec::wantedHosts).ifPresent(hosts::addAll);
    // If an external issuer signs the certificate, request only the names in the spec. The issuer's
    // policy may reject the load balancer's address, which would stop all renewals.
    List<String> external =
        plane.source(view.spec()).isPresent()
            ? view.spec().wantedClientService().wantedAdvertisedAddresses()
            : ClientAddresses.external(view);
    external.stream().map(ClientAddresses::hostOf).forEach(hosts::add);
    return new CertificateProfile(
        hosts.stream().distinct().toList(),
        List.of(names.clientHost(), names.host("*")),
        Set.of(Usage.SERVER));
  }

  /// Adds the host names that other sites verify, for the given number of pods. A member's old host
  /// name is kept until its peer URL has changed.
  private static List<String> withSiteHosts(ClusterView view, List<String> hosts, int pods) {
    if (view.site().isEmpty()) {
      return hosts;
    }
    Stream<String> routable =
        Stream.concat(
                view.names().pods(pods).stream().map(pod -> SiteUrls.desiredUrl(view, pod)),
                Sites.localMembers(view).stream().map(SitesStatus.Member::peerURL))
            .flatMap(url -> SiteUrls.parse(url).stream())
            .map(Endpoint::host)
            .filter(host -> !host.endsWith("." + view.names().peerHost()));
    return Stream.of(hosts.stream(), Stream.of(SiteUrls.certificateName(view)), routable)
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /// The Service's DNS names, from the shortest to the fully qualified one.
  private static Stream<String> serviceNames(ClusterNames names, String service) {
    String namespaced = service + "." + names.namespace();
    return Stream.of(service, namespaced, namespaced + ".svc", namespaced + ".svc.cluster.local");
  }
}
