package io.coxswain.operator.view;

import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.MemberReport;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The peer URLs of a site's members, and which members belong to the site.
public final class SiteUrls {
  /// The maximum number of member pods in a site: nine, plus one during a volume migration.
  public static final int PODS_MAX = 10;

  private SiteUrls() {}

  /// The URL that `spec.site.peerURL` gives a pod.
  public static String desiredUrl(ClusterView view, String pod) {
    return view.site().orElseThrow().peerUrlOf(pod, view.names().ordinal(pod).orElseThrow());
  }

  /// Whether the template in `spec.site.peerURL` gives every possible pod its own https URL with a
  /// port.
  public static boolean areValid(SiteSpec site) {
    long urls =
        IntStream.range(0, PODS_MAX)
            .mapToObj(ordinal -> parse(site.peerUrlOf("member-" + ordinal, ordinal)))
            .flatMap(Optional::stream)
            .distinct()
            .count();
    return urls == PODS_MAX;
  }

  /// The DNS name by which members recognize the certificate of a peer.
  public static String certificateName(ClusterView view) {
    return view.site().map(SiteSpec::peerCertificateName).orElseGet(view.names()::peerHost);
  }

  /// Parses a peer URL; empty unless it is an https URL with a host and a port.
  public static Optional<Endpoint> parse(String url) {
    try {
      URI parsed = URI.create(url);
      return Optional.ofNullable(parsed.getHost())
          .filter(_ -> "https".equals(parsed.getScheme()))
          .map(host -> new Endpoint(host, parsed.getPort()));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /// The members of all sites, as recorded in the status.
  public static List<SitesStatus.Member> recordedMembers(ClusterView view) {
    return Optional.ofNullable(view.status().sites())
        .map(SitesStatus::knownMembers)
        .orElse(List.of());
  }

  /// The local pod of a member. A member that has published its site is matched by name, so that
  /// its URL can change. Other members are matched by peer URL.
  static Optional<String> podOf(ClusterView view, SiteSpec site, MemberReport.Listed member) {
    ClusterNames names = view.names();
    if (!member.site().getName().isEmpty()) {
      return Optional.of(member.name())
          .filter(name -> member.isInSite(site.name()) && names.ordinal(name).isPresent());
    }
    return names.pods(PODS_MAX).stream()
        .filter(pod ->
            member.peerUrls().stream()
                .anyMatch(url ->
                    url.equals(desiredUrl(view, pod))
                        || url.equals(names.peerUrl(pod, url.startsWith("https:")))
                        || recordedMembers(view)
                            .contains(new SitesStatus.Member(pod, site.name(), url))))
        .findFirst();
  }
}
