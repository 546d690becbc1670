package io.coxswain.diagnosis;

import io.coxswain.api.site.Placement;
import io.coxswain.api.site.Site;
import io.coxswain.api.site.SiteMeasurement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses the site of the leader: a preferred one, and otherwise the one with the lowest [WriteLatency] (decision 062).
public final class LeaderPlacement {
  /// The fraction by which a leader transfer must reduce the write latency. A transfer interrupts
  /// writes, so the gain must be significant and sustained.
  private static final double GAIN_SHARE_MIN = 0.2;

  private static final double GAIN_MILLIS_MIN = 5;
  private static final long GAIN_HOLD_MILLIS = 120_000;
  private static final long PREFERENCE_HOLD_MILLIS = 30_000;

  /// The lowest write rate that justifies a transfer for latency, about three writes a minute.
  /// Fewer writes do not show in which site the clients are.
  private static final double WRITES_PER_SECOND_MIN = 0.04;

  private final ClusterTelemetry cluster;
  private final List<Long> ineligible;
  private final WriteLatency latency;

  private record Candidate(long id, Site site, double millis) {
    boolean isInPreferredSite() {
      return site.getRole() == Site.Role.PREFERRED;
    }
  }

  public LeaderPlacement(ClusterTelemetry cluster, List<Long> ineligible) {
    this.cluster = cluster;
    this.ineligible = ineligible;
    this.latency = new WriteLatency(cluster);
  }

  /// Whether this member is the leader and the voters span several sites.
  static boolean appliesTo(ClusterTelemetry cluster) {
    return cluster.isLeader() && siteNames(cluster).size() > 1;
  }

  private static List<String> siteNames(ClusterTelemetry cluster) {
    return cluster.voters().stream()
        .map(id -> cluster.site(id).getName())
        .filter(name -> !name.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /// @param before the placement from the previous round of this term, if there was one
  Placement plan(Placement before, long elapsedMillis) {
    Placement.Builder next = Placement.newBuilder();
    siteNames(cluster).forEach(name -> next.addSites(measureSite(name)));
    findBetterLeader(cluster.voters())
        .ifPresent(better -> {
          next.setTarget(better.site().getName());
          if (next.getTarget().equals(before.getTarget())) {
            next.setTargetMillis(before.getTargetMillis() + elapsedMillis);
          }
        });
    return next.build();
  }

  /// The voter to transfer leadership to, or empty if the leader should stay.
  ///
  /// @param caughtUp the voters that could take over immediately
  public Optional<Long> chooseSuccessor(Placement placement, List<Long> caughtUp) {
    return findBetterLeader(
            caughtUp.stream().filter(id -> isInSite(placement.getTarget(), id)).toList())
        .filter(better ->
            placement.getTargetMillis()
                >= (isInBetterSiteThanSelf(better) ? PREFERENCE_HOLD_MILLIS : GAIN_HOLD_MILLIS))
        .map(Candidate::id);
  }

  /// The best of these voters, if it justifies a leader transfer. Members that are still starting
  /// are skipped because they would be slow.
  private Optional<Candidate> findBetterLeader(List<Long> voters) {
    return candidates(voters.stream().filter(id -> !cluster.isStartingOrCatchingUp(id)))
        .min(
            Comparator.comparing((Candidate one) -> !one.isInPreferredSite())
                .thenComparingDouble(Candidate::millis))
        .filter(best -> isInBetterSiteThanSelf(best) || isClearlyFaster(best));
  }

  private boolean isInBetterSiteThanSelf(Candidate other) {
    return other.isInPreferredSite() && !isSelfInPreferredSite();
  }

  private boolean isSelfInPreferredSite() {
    return cluster.site(cluster.self()).getRole() == Site.Role.PREFERRED;
  }

  private boolean isClearlyFaster(Candidate other) {
    double now = latency.expectedMillis(cluster.self()).orElse(0);
    return other.isInPreferredSite() == isSelfInPreferredSite()
        && !isInSite(other.site().getName(), cluster.self())
        && latency.writesPerSecond() >= WRITES_PER_SECOND_MIN
        && now - other.millis() >= Math.max(GAIN_MILLIS_MIN, GAIN_SHARE_MIN * now);
  }

  private Stream<Candidate> candidates(Stream<Long> voters) {
    return voters
        .filter(id ->
            cluster.sites().containsKey(id)
                && !cluster.isTieBreaker(id)
                && !ineligible.contains(id))
        .flatMap(id ->
            latency.expectedMillis(id).stream()
                .mapToObj(millis -> new Candidate(id, cluster.site(id), millis)));
  }

  private SiteMeasurement measureSite(String name) {
    SiteMeasurement.Builder site =
        SiteMeasurement.newBuilder()
            .setName(name)
            .setWritesPerSecond(votersIn(name).mapToDouble(latency::writesPerSecond).sum());
    candidates(votersIn(name))
        .mapToDouble(Candidate::millis)
        .min()
        .ifPresent(site::setExpectedWriteMillis);
    for (String other : siteNames(cluster)) {
      if (!other.equals(name)) {
        votersIn(name)
            .flatMapToDouble(from ->
                votersIn(other).flatMapToDouble(to -> latency.roundTripMillis(from, to).stream()))
            .min()
            .ifPresent(
                millis -> site.addDistancesBuilder().setSite(other).setRoundTripMillis(millis));
      }
    }
    return site.build();
  }

  private Stream<Long> votersIn(String site) {
    return cluster.voters().stream().filter(id -> isInSite(site, id));
  }

  private boolean isInSite(String site, long id) {
    return cluster.site(id).getName().equals(site);
  }
}
