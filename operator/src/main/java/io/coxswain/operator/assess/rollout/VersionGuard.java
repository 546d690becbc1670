package io.coxswain.operator.assess.rollout;

import io.coxswain.crd.v1alpha1.ImageSpec;
import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.view.ClusterView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether the members may be updated to the image that the spec asks for.
public final class VersionGuard {
  private final ClusterView view;
  private final VersionStatus wanted;
  private final String version;
  private final Release release;

  private VersionGuard(ClusterView view, VersionStatus wanted, Release release) {
    this.view = view;
    this.wanted = wanted;
    this.version = WantedVersion.imageVersion(wanted);
    this.release = release;
  }

  /// Why the update is refused; empty if it is allowed or the image's version is unknown.
  public static Optional<String> refusalReason(ClusterView view, VersionStatus wanted) {
    return Release.parse(WantedVersion.imageVersion(wanted))
        .flatMap(release ->
            new VersionGuard(view, wanted, release)
                .refusalReason()
                .or(() -> SiteSkew.updateRefusal(view, wanted, release)));
  }

  private Optional<String> refusalReason() {
    Optional<Integer> unsupported =
        FeatureLevels.activeLevel(view).filter(release::lacksFeatureLevel);
    if (unsupported.isPresent()) {
      return unsupported.map(this::featureLevelRefusal);
    }
    // Skip the remaining checks for an image that the status already records as the target. Only
    // the feature level check above can still reject it, if the level rises during the rollout.
    if (WantedVersion.haveSameTargetAndImage(wanted, view.status().version())) {
      return Optional.empty();
    }
    return Release.parse(wanted.current())
        .filter(release::isBefore)
        .flatMap(this::rollbackRefusal)
        .or(this::upgradeRefusal);
  }

  /// Checks an upgrade against the oldest running version, because during a rollback some members
  /// are older than `status.version.current`.
  private Optional<String> upgradeRefusal() {
    return Stream.concat(
            Stream.ofNullable(wanted.current()),
            Stream.ofNullable(view.status().members())
                .flatMap(List::stream)
                .map(MemberStatus::version))
        .flatMap(running -> Release.parse(running).stream())
        .min(Comparator.naturalOrder())
        .filter(oldest -> !oldest.canUpgradeTo(release))
        .map(oldest ->
            "cannot upgrade from %s to %s: upgrade one minor version at a time, starting with %s"
                .formatted(oldest, version, oldest.newestDirectUpgrade()));
  }

  private Optional<String> rollbackRefusal(Release current) {
    Optional<Integer> level =
        FeatureLevels.activeLevel(view).filter(_ -> FeatureLevels.isActiveLevelCertain(view));
    if (level.isEmpty()) {
      return Optional.of(
          "cannot downgrade from %s to %s while the feature level is unknown, because it may have been raised; set %s back to %s, or wait until the cluster has a leader"
              .formatted(wanted.current(), version, versionFieldPath(), wanted.current()));
    }
    if (level
        .flatMap(Release::oldestSupporting)
        .filter(oldest -> !release.isBefore(oldest))
        .isEmpty()) {
      return Optional.of(
          "cannot downgrade from %s to %s because the older version may not be able to read the data; set %s back to %s, or restore a backup into a new cluster"
              .formatted(wanted.current(), version, versionFieldPath(), wanted.current()));
    }
    return release.canUpgradeTo(current)
        ? Optional.empty()
        : Optional.of(
            "cannot downgrade from %s to %s: roll back one minor version at a time"
                .formatted(wanted.current(), version));
  }

  private String featureLevelRefusal(int level) {
    return "cannot downgrade to %s, which does not support the cluster's feature level %d; set %s back to %s, or restore a backup from before the level was raised into a new cluster"
        .formatted(
            version,
            level,
            versionFieldPath(),
            Optional.ofNullable(wanted.current())
                .filter(current -> Release.parse(current).filter(release::isBefore).isPresent())
                .orElse("the newer version"));
  }

  /// The path of the spec field that selects the version, for messages.
  private String versionFieldPath() {
    ImageSpec image = view.spec().image();
    return image != null && version.equals(image.tag()) ? "spec.image.tag" : "spec.version";
  }
}
