package io.coxswain.diagnosis;

import io.coxswain.api.site.Site;
import io.coxswain.api.telemetry.Peaks;
import io.coxswain.api.telemetry.Telemetry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/// Finds the voters that should not lead, and a better leader.
///
/// A voter is unfit when its *habit* (the waits that it causes again and again) is long, and more than twice the *worst* that a quorum of
/// others has shown of late. Nobody's habit is above its own worst, so members that are alike never pass the lead around.
public final class Fitness {
  /// Between two hand-overs.
  public static final long HAND_OVER_MILLIS_MIN = 30_000;

  /// A sync that takes so long has stalled.
  public static final long STALL_MILLIS = 500;

  /// Shorter waits are not worth a change of the leader.
  static final double HABIT_MILLIS_MIN = 200;

  /// Throttling in every period counts as a wait of this.
  private static final double THROTTLED_MILLIS = 500;

  private Fitness() {}

  /// A voter that could take over at once.
  ///
  /// @param ahead whether it is one of a quorum that has committed what the leader has not synced yet; without such a quorum of working disks no
  ///     election could end
  public record Heir(long id, boolean ahead) {}

  /// @param leftOut of the timing; they are unfit whatever else is so
  static List<Long> unfit(ClusterTelemetry cluster, List<Long> leftOut) {
    Optional<Long> flapping = Elections.flapping(cluster).map(Elections.Flapping::member);
    return cluster.voters().stream()
        .filter(id ->
            leftOut.contains(id) || flapping.equals(Optional.of(id)) || standsOut(cluster, id))
        .toList();
  }

  private static boolean standsOut(ClusterTelemetry cluster, long id) {
    double habit = burden(cluster.of(id), Peaks::getRecurringMillis);
    long better =
        cluster.voters().stream()
            .filter(other ->
                cluster.members().containsKey(other) && 2 * worst(cluster.of(other)) < habit)
            .count();
    return habit > HABIT_MILLIS_MIN && better > cluster.voters().size() / 2;
  }

  /// The voter that the leader should hand over to now; empty: it stays.
  public static Optional<Long> successor(
      ClusterTelemetry cluster, List<Long> unfit, List<Heir> heirs, long electionMillis) {
    if (Elections.sinceHandOverMillis(cluster) < HAND_OVER_MILLIS_MIN) {
      return Optional.empty();
    }
    double stall = cluster.of(cluster.self()).getDisk().getUnsyncedMillis();
    boolean stalled = stall > stallLimitMillis(electionMillis);
    return heirs.stream()
        .filter(heir -> cluster.members().containsKey(heir.id()) && !unfit.contains(heir.id()))
        .filter(heir ->
            unfit.contains(cluster.self())
                || (stalled && heir.ahead() && 2 * worst(cluster.of(heir.id())) < stall))
        .map(Heir::id)
        .min(Comparator.comparingDouble(id -> worst(cluster.of(id))));
  }

  /// The voter that a tie-breaker transfers leadership to. Unlike [#successor], it takes an unfit one if there is no other.
  public static Optional<Long> successorOfTieBreaker(
      ClusterTelemetry cluster, List<Long> unfit, List<Long> caughtUp) {
    return caughtUp.stream()
        .filter(id -> !cluster.isTieBreaker(id))
        .min(
            Comparator.<Long, Boolean>comparing(unfit::contains)
                .thenComparing(id -> cluster.site(id).getRole() != Site.Role.PREFERRED)
                .thenComparingDouble(id -> worst(cluster.of(id))));
  }

  static double stallLimitMillis(long electionMillis) {
    return Math.max(STALL_MILLIS, electionMillis / 2.0);
  }

  private static double worst(Telemetry member) {
    return Math.max(
        member.getDisk().getUnsyncedMillis(),
        burden(member, peaks -> Math.max(peaks.getRecentMillis(), peaks.getRecurringMillis())));
  }

  private static double burden(Telemetry member, ToDoubleFunction<Peaks> size) {
    return Math.max(
        Math.max(
            size.applyAsDouble(member.getPauses()),
            THROTTLED_MILLIS * member.getHost().getThrottledShare()),
        Math.max(
            size.applyAsDouble(member.getDisk().getStalls()), member.getDisk().getRecentMillis()));
  }
}
