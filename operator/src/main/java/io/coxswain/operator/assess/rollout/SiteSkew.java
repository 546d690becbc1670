package io.coxswain.operator.assess.rollout;

import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;
import java.util.function.Predicate;

/// Limits the version skew between sites to what one rolling update can upgrade. Only members that
/// respond are compared; updates and joins wait for unhealthy voters anyway.
public final class SiteSkew {
  private SiteSkew() {}

  /// Why this site must not update to the target version; empty if it may. An update that brings it
  /// closer to another site's version is allowed, so that an existing skew can be fixed.
  static Optional<String> updateRefusal(ClusterView view, VersionStatus wanted, Release target) {
    return Release.parse(wanted.current())
        .flatMap(current ->
            describeMatchingRemoteMember(view, other -> widensSkew(current, target, other)))
        .map(remote ->
            "cannot update to %s while %s; update that site first, or set the version back to %s"
                .formatted(WantedVersion.imageVersion(wanted), remote, wanted.current()));
  }

  static boolean widensSkew(Release current, Release target, Release other) {
    boolean movesAway =
        other.isBefore(target) ? current.isBefore(target) : target.isBefore(current);
    return movesAway && !target.canRunWith(other);
  }

  /// Why a new site must not add its first member: its version is too far from another site's.
  /// Empty if it may join.
  public static Optional<String> joinRefusal(ClusterView view) {
    return Optional.ofNullable(view.status().version())
        .filter(version -> version.current() == null)
        .map(WantedVersion::imageVersion)
        .flatMap(version ->
            describeIncompatibleMember(view, version)
                .map(remote ->
                    "cannot join with version %s while %s; set spec.version to that version"
                        .formatted(version, remote)));
  }

  /// Describes an unsupported version skew between running members, if there is one. The checks
  /// before an update or join can miss it, because an image digest does not show the version.
  public static Optional<String> describe(ClusterView view) {
    return view.membersByPod().keySet().stream()
        .flatMap(pod -> view.report(pod).stream())
        .flatMap(local ->
            describeIncompatibleMember(view, local.version())
                .map(remote ->
                    "%s runs %s, but %s; upgrade the older site one minor version at a time"
                        .formatted(local.name(), local.version(), remote))
                .stream())
        .findFirst();
  }

  private static Optional<String> describeIncompatibleMember(ClusterView view, String version) {
    return Release.parse(version)
        .flatMap(own -> describeMatchingRemoteMember(view, other -> !own.canRunWith(other)));
  }

  private static Optional<String> describeMatchingRemoteMember(
      ClusterView view, Predicate<Release> matches) {
    return view.remoteReports()
        .filter(report -> Release.parse(report.version()).filter(matches).isPresent())
        .findFirst()
        .map(report -> "%s in another site runs %s".formatted(report.name(), report.version()));
  }
}
