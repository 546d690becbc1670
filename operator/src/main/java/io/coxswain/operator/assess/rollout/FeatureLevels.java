package io.coxswain.operator.assess.rollout;

import io.coxswain.crd.v1alpha1.FeatureLevelStatus;
import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Determines a cluster's feature levels from its members' reports. For members that do not
/// respond, it relies on the levels recorded in the status.
public final class FeatureLevels {
  private FeatureLevels() {}

  /// The feature level recorded in the status. It is empty if the leader reports another cluster
  /// ID, because a restore can lower the level.
  public static Optional<FeatureLevelStatus> recordedLevel(ClusterView view) {
    return Optional.ofNullable(view.status().version())
        .map(VersionStatus::featureLevel)
        .filter(_ -> Objects.equals(clusterId(view), view.status().clusterId()));
  }

  /// The highest active feature level that a member reports or the status records; empty if none is
  /// known.
  public static Optional<Integer> activeLevel(ClusterView view) {
    return Stream.concat(
            view.pods().keySet().stream()
                .flatMap(pod -> memberReport(view, pod).stream())
                .map(report -> report.featureLevel().inForce()),
            recordedLevel(view).map(FeatureLevelStatus::current).stream())
        .max(Comparator.naturalOrder());
  }

  /// Whether [#activeLevel] is known to be up to date. That is the case if there is a confirmed
  /// leader, or if the status records a level and the operator has not begun to raise it.
  static boolean isActiveLevelCertain(ClusterView view) {
    return view.confirmedLeader().isPresent()
        || recordedLevel(view).filter(level -> !Boolean.TRUE.equals(level.raising())).isPresent();
  }

  /// The highest level that all members support; empty if that is unknown.
  public static Optional<Integer> supportedLevel(ClusterView view) {
    Optional<Integer> before = recordedLevel(view).map(FeatureLevelStatus::supported);
    boolean complete = allMembersRespond(view);
    if (!complete && before.isEmpty()) {
      return Optional.empty();
    }
    return Stream.concat(
            Stream.concat(
                    view.membersByPod().keySet().stream()
                        .flatMap(pod -> memberReport(view, pod).stream()),
                    view.remoteReports())
                .map(report -> report.featureLevel().supported()),
            before.filter(_ -> !complete).stream())
        .min(Comparator.naturalOrder());
  }

  /// Whether every member and learner in the confirmed list has responded.
  public static boolean allMembersRespond(ClusterView view) {
    return view.membership().isPresent()
        && view.remoteReports().count() == view.nonLocalMembers().size()
        && view.membersByPod().keySet().stream()
            .allMatch(pod -> memberReport(view, pod).isPresent());
  }

  private static Optional<MemberReport> memberReport(ClusterView view, String pod) {
    return view.report(pod).filter(report -> report.clusterId().toString().equals(clusterId(view)));
  }

  private static @Nullable String clusterId(ClusterView view) {
    return view.confirmedLeader()
        .map(leader -> leader.report().clusterId().toString())
        .orElse(view.status().clusterId());
  }
}
