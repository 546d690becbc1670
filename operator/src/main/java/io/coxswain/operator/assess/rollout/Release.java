package io.coxswain.operator.assess.rollout;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A minor release of the store. Its patch versions and pre-releases support the same feature level and can replace each other.
public record Release(int major, int minor) implements Comparable<Release> {
  /// The major version has at most three digits, so that a date is not taken for a version.
  private static final Pattern VERSION =
      Pattern.compile("v?([0-9]{1,3})\\.([0-9]{1,6})(?:[.-].*)?");

  /// The oldest release that can read the data of each feature level. Add an entry when a release
  /// adds a level. Level 1 maps to 0.2 instead of 0.1, because 0.2 changed the data format without
  /// adding a level.
  private static final Map<Integer, Release> OLDEST_BY_LEVEL =
      Map.of(
          1, new Release(0, 2),
          2, new Release(0, 3),
          3, new Release(0, 4),
          4, new Release(0, 5));

  /// Maps each release that may skip minor releases to the newest release that it can upgrade to
  /// directly.
  private static final Map<Release, Release> SKIPS =
      Map.of(
          new Release(0, 1), new Release(0, 5),
          new Release(0, 2), new Release(0, 5),
          new Release(0, 3), new Release(0, 5));

  /// The release of a version such as `0.3.1` or `v0.3`; empty if the text is no version.
  public static Optional<Release> parse(@Nullable String version) {
    return Optional.ofNullable(version)
        .map(VERSION::matcher)
        .filter(Matcher::matches)
        .map(found ->
            new Release(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))));
  }

  /// The oldest release that a cluster at this feature level can be rolled back to; empty if the level is newer than this operator.
  public static Optional<Release> oldestSupporting(int featureLevel) {
    return Optional.ofNullable(OLDEST_BY_LEVEL.get(featureLevel));
  }

  /// Whether this release is known not to support a feature level. Every release supports level 1.
  public boolean lacksFeatureLevel(int featureLevel) {
    return OLDEST_BY_LEVEL.entrySet().stream()
        .anyMatch(entry ->
            entry.getKey() > 1 && entry.getKey() <= featureLevel && isBefore(entry.getValue()));
  }

  /// Whether this release can be upgraded directly to `later`, in one rolling update.
  boolean canUpgradeTo(Release later) {
    return !newestDirectUpgrade().isBefore(later) || later.equals(new Release(major + 1, 0));
  }

  /// Whether members of both releases may be in one cluster.
  boolean canRunWith(Release other) {
    return isBefore(other) ? canUpgradeTo(other) : other.canUpgradeTo(this);
  }

  /// The newest release of the same major version that this release can upgrade to directly.
  Release newestDirectUpgrade() {
    return SKIPS.getOrDefault(this, new Release(major, minor + 1));
  }

  public boolean isBefore(Release other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(Release other) {
    return Comparator.comparingInt(Release::major)
        .thenComparingInt(Release::minor)
        .compare(this, other);
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
