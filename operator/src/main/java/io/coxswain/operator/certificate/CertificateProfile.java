package io.coxswain.operator.certificate;

import io.coxswain.certificates.CertificateTemplate.Usage;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Plane;
import io.coxswain.operator.view.SiteUrls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The names and usages of the members' certificate on one plane, whoever signs it.
///
/// @param hosts all that it should be valid for
/// @param required those of them without which members or the operator would be refused
public record CertificateProfile(List<String> hosts, List<String> required, Set<Usage> usages) {

  /// As the spec has it now.
  public static CertificateProfile of(ClusterView view, Plane plane) {
    ClusterNames names = view.names();
    // Each member's name is below that of their Service.
    List<String> members =
        serviceNames(names, names.peerService())
            .flatMap(host -> Stream.of(host, "*." + host))
            .toList();
    if (plane == Plane.PEER) {
      return new CertificateProfile(
          withSite(view, members, SiteUrls.PODS_MAX),
          withSite(view, List.of(names.peerHost(), names.host("*")), view.spec().wantedReplicas()),
          Set.of(Usage.values()));
    }
    List<String> hosts = new ArrayList<>(List.of("localhost", "127.0.0.1", "::1"));
    serviceNames(names, names.clientService()).forEach(hosts::add);
    hosts.addAll(members);
    Optional.ofNullable(view.spec().tls()).map(TlsSpec::wantedHosts).ifPresent(hosts::addAll);
    return new CertificateProfile(
        hosts.stream().distinct().toList(),
        List.of(names.clientHost(), names.host("*")),
        Set.of(Usage.SERVER));
  }

  /// Adds the names that other sites check, for so many pods. A member's old host stays until its peer URL has changed.
  private static List<String> withSite(ClusterView view, List<String> hosts, int pods) {
    if (view.site().isEmpty()) {
      return hosts;
    }
    Stream<String> routable =
        Stream.concat(
                view.names().pods(pods).stream().map(pod -> SiteUrls.wanted(view, pod)),
                Sites.localMembers(view).stream().map(SitesStatus.Member::peerURL))
            .flatMap(url -> SiteUrls.parse(url).stream())
            .map(Endpoint::host)
            .filter(host -> !host.endsWith("." + view.names().peerHost()));
    return Stream.of(hosts.stream(), Stream.of(SiteUrls.certificateName(view)), routable)
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /// From the shortest to the longest.
  private static Stream<String> serviceNames(ClusterNames names, String service) {
    String namespaced = service + "." + names.namespace();
    return Stream.of(service, namespaced, namespaced + ".svc", namespaced + ".svc.cluster.local");
  }
}
