package io.coxswain.operator.operation;

import io.coxswain.crd.v1alpha1.FeatureLevelStatus;
import io.coxswain.crd.v1alpha1.FeatureLevelStatusBuilder;
import io.coxswain.crd.v1alpha1.UpdateSpec;
import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.assess.Durations;
import io.coxswain.operator.assess.SiteOwner;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.rollout.FeatureLevels;
import io.coxswain.operator.assess.rollout.Release;
import io.coxswain.operator.assess.rollout.Rollout;
import io.coxswain.operator.assess.rollout.WantedVersion;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.backup.Standbys;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tracks the soak time between a rolling update and raising the feature level. The start time is
/// read only from the status, so the soak survives an operator restart. If an outdated CRD drops
/// that field, the soak never ends.
public final class FeatureLevelSoak {
  private static final Duration DEFAULT_SOAK = Duration.ofHours(24);

  private FeatureLevelSoak() {}

  /// The feature level to raise the cluster to; empty if there is no higher level, the soak time
  /// has not passed, or a safety check fails.
  public static Optional<Integer> levelToRaiseTo(ClusterView view) {
    boolean soaked =
        recordedStartTime(view)
            .flatMap(start -> endTime(view, start))
            .filter(end -> !view.now().isBefore(end))
            .isPresent();
    return soaked && unmetCondition(view).isEmpty() ? nextLevel(view) : Optional.empty();
  }

  /// Whether the status records that the feature level is being raised. The operator writes this
  /// record before it requests the raise. It then refuses a rollback even if the response is lost
  /// and the leader becomes unavailable.
  public static boolean isRaiseRecorded(ClusterView view) {
    return FeatureLevels.recordedLevel(view)
        .filter(level -> Boolean.TRUE.equals(level.raising()))
        .isPresent();
  }

  /// The value of `status.version.featureLevel`; null until a level is known.
  public static @Nullable FeatureLevelStatus status(ClusterView view) {
    Optional<FeatureLevelStatus> before =
        Optional.ofNullable(view.status().version()).map(VersionStatus::featureLevel);
    boolean hasLeader = view.confirmedLeader().isPresent();
    // Record the first level only with a confirmed leader, because a lagging member could report an
    // outdated one.
    if (view.unexpectedClusterId().isPresent() || (!hasLeader && before.isEmpty())) {
      return before.orElse(null);
    }
    Optional<Instant> start = recordedStartTime(view).or(() -> newStartTime(view));
    Optional<Instant> end = start.flatMap(since -> endTime(view, since));
    boolean raising = hasLeader ? levelToRaiseTo(view).isPresent() : isRaiseRecorded(view);
    return FeatureLevelStatusBuilder.builder()
        .current(FeatureLevels.activeLevel(view).orElse(null))
        .supported(FeatureLevels.supportedLevel(view).orElse(null))
        .supportedSince(start.map(Operations::timestamp).orElse(null))
        .raiseAt(end.map(Operations::timestamp).orElse(null))
        .raising(raising ? true : null)
        .message(nextLevel(view).map(level -> statusMessage(view, level, end)).orElse(null))
        .build();
  }

  /// The highest feature level that all members support; empty unless it is above the active level.
  private static Optional<Integer> nextLevel(ClusterView view) {
    return FeatureLevels.activeLevel(view)
        .flatMap(
            current -> FeatureLevels.supportedLevel(view).filter(supported -> supported > current));
  }

  /// The start time of the soak from the status; empty if the soak must start again.
  private static Optional<Instant> recordedStartTime(ClusterView view) {
    return FeatureLevels.recordedLevel(view)
        .filter(level -> nextLevel(view).filter(next -> next.equals(level.supported())).isPresent())
        .filter(_ -> !isInterrupted(view))
        .map(FeatureLevelStatus::supportedSince)
        .map(Instant::parse);
  }

  /// The start of a new soak, rounded up because the status holds whole seconds.
  private static Optional<Instant> newStartTime(ClusterView view) {
    return nextLevel(view)
        .filter(_ -> !isInterrupted(view) && allMembersUpdated(view))
        .map(_ -> view.now().plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS));
  }

  private static Optional<Instant> endTime(ClusterView view, Instant start) {
    return soakDuration(view).map(start::plus);
  }

  /// The configured soak time; empty if the level must never be raised.
  private static Optional<Duration> soakDuration(ClusterView view) {
    String soak = view.spec().wantedUpdate().featureLevelSoak();
    return UpdateSpec.NEVER.equals(soak)
        ? Optional.empty()
        : Optional.of(Durations.of(soak, DEFAULT_SOAK));
  }

  /// Whether the soak must start again because of an image change or hibernation. Only time spent
  /// running the desired image counts as soak time.
  private static boolean isInterrupted(ClusterView view) {
    return WantedVersion.changesImage(view)
        || specVersionIfTooOld(view).isPresent()
        || view.spec().hibernates();
  }

  /// The spec's version, if it is too old to support the next feature level. When the image is
  /// pinned by digest, the spec's version can differ from the running one.
  private static Optional<String> specVersionIfTooOld(ClusterView view) {
    return Optional.ofNullable(view.status().version())
        .map(present -> WantedVersion.imageVersion(WantedVersion.of(view.spec(), present)))
        .filter(version ->
            Release.parse(version)
                .flatMap(release -> nextLevel(view).filter(release::lacksFeatureLevel))
                .isPresent());
  }

  private static boolean allMembersUpdated(ClusterView view) {
    return Rollout.of(view).isComplete() && FeatureLevels.allMembersRespond(view);
  }

  /// Describes the first unmet precondition for raising the feature level after the soak. The
  /// description names no member, so that the status rarely changes.
  private static Optional<String> unmetCondition(ClusterView view) {
    if (view.spec().changesStopped()) {
      return Optional.of("spec.paused is false");
    }
    if (!view.specProblems().isEmpty()) {
      return Optional.of("the spec is valid");
    }
    if (!SiteOwner.isThisSite(view)) {
      return Optional.of(SiteOwner.describe(view) + " raises it");
    }
    if (!Sites.unmanagedMembers(view).isEmpty()) {
      return Optional.of("all members are pods of this cluster");
    }
    if (nextLevel(view).filter(level -> !Standbys.remoteSupports(view, level)).isPresent()) {
      return Optional.of("the other cluster of the pair responds and supports it");
    }
    boolean healthy =
        Health.of(view).filter(Health::allVotersHealthy).isPresent()
            && view.membersByPod().keySet().stream().allMatch(view::isReady)
            && view.votersHealthyFor(view.spec().wantedUpdate().stable());
    boolean idle = view.status().operation() == null && Restores.runningRestore(view).isEmpty();
    return healthy && idle && allMembersUpdated(view)
        ? Optional.empty()
        : Optional.of("all members are up to date and healthy");
  }

  private static String statusMessage(ClusterView view, int level, Optional<Instant> end) {
    Optional<String> older = specVersionIfTooOld(view);
    if (older.isPresent()) {
      return "the level is not raised to %d because the spec asks for version %s"
          .formatted(level, older.get());
    }
    if (soakDuration(view).isEmpty()) {
      return "the level is not raised to %d because spec.update.featureLevelSoak is Never"
          .formatted(level);
    }
    if (end.isEmpty()) {
      return "the soak time for level %d starts when all members run the target image"
          .formatted(level);
    }
    return view.now().isBefore(end.get())
        ? "the level is raised to %d at %s, which rules out a rollback"
            .formatted(level, Operations.timestamp(end.get()))
        : "the soak time is over; the level is raised to %d %s"
            .formatted(level, unmetCondition(view).map("when %s"::formatted).orElse("next"));
  }
}
