package io.coxswain.operator.assess.volume;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.VolumeOrigin;
import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Tells whether adopted volumes hold this StoreCluster's members or copies of another cluster's.
///
/// A copy has the IDs and peer URLs of its original, and would connect to the original's members.
/// Only the data shows that reliably, because PVC metadata may be missing or copied. So members on
/// adopted volumes first start isolated, and report their member list (decision 017).
public final class Origins {

  private Origins() {}

  /// A member whose data comes from another cluster.
  public record Copy(VolumeOrigin origin, MemberId memberId, MemberId clusterId) {}

  /// The adopted PVCs whose data is not known to belong to this StoreCluster.
  public static List<VolumeView> unconfirmed(ClusterView view) {
    return view.volumes().values().stream()
        .filter(volume -> view.owns(volume) && volume.origin().isPresent())
        .toList();
  }

  /// The PVCs that are known to hold another cluster's data.
  public static List<VolumeView> copies(ClusterView view) {
    return unconfirmed(view).stream().filter(Origins::isCopy).toList();
  }

  public static boolean isCopy(VolumeView volume) {
    return volume.origin().filter(VolumeOrigin::isKnown).isPresent();
  }

  /// Whether new member pods must be unable to reach their peers.
  public static boolean needIsolation(ClusterView view) {
    return !unconfirmed(view).isEmpty();
  }

  /// Whether a pod was started isolated. It becomes ready only after it is recreated.
  public static boolean isIsolated(ClusterView view, String pod) {
    return Optional.ofNullable(view.pods().get(pod))
        .filter(found -> found.template().isIsolated())
        .isPresent();
  }

  /// The cluster ID of the copies; empty if there are none.
  public static Optional<String> copiedClusterId(ClusterView view) {
    return copies(view).stream().flatMap(volume -> volume.clusterId().stream()).findFirst();
  }

  /// Whether a pod's member has reported a member list that contains itself.
  public static boolean hasReported(ClusterView view, String pod) {
    return view.report(pod).flatMap(Origins::ownEntry).isPresent();
  }

  /// The other cluster that a pod's member reports; empty if it reports none.
  public static Optional<Copy> reportedCopy(ClusterView view, String pod) {
    return view.report(pod)
        .flatMap(report ->
            ownEntry(report)
                .flatMap(member -> foreignUrl(view.names(), view.site().isPresent(), member))
                .map(url ->
                    new Copy(
                        new VolumeOrigin(url, report.raft().lastIndex(), false),
                        report.memberId(),
                        report.clusterId())));
  }

  private static Optional<MemberReport.Listed> ownEntry(MemberReport report) {
    return report.membership().members().stream()
        .filter(member -> member.memberId().equals(report.memberId()))
        .findFirst();
  }

  /// The URL that shows a member to be from elsewhere; empty if it is this StoreCluster's.
  static Optional<String> foreignUrl(
      ClusterNames names, boolean isSite, MemberReport.Listed member) {
    if (member.peerUrls().stream().anyMatch(url -> names.podOfPeerUrl(url).isPresent())) {
      return Optional.empty();
    }
    // The peer URLs of a site may be any address, but its client URL names its StoreCluster.
    return Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
        .filter(url ->
            VolumeOrigin.storeClusterOf(url).filter(other -> !other.equals(names)).isPresent())
        .findFirst()
        .or(() -> member.peerUrls().stream().filter(_ -> !isSite).findFirst());
  }
}
