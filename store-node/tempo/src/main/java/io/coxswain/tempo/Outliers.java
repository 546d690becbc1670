package io.coxswain.tempo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the voters that are excluded from timeout tuning because the others need a far shorter
/// timeout. Otherwise a single voter with a round trip of seconds would delay every failover by
/// most of a minute.
///
/// The search tries every set of voters whose exclusion leaves a quorum, and picks the smallest set
/// that gives a timeout close to the best possible one.
final class Outliers {
  /// Voters are excluded only if they make the election timeout more than this many times the
  /// shortest possible one. The factor is high enough to keep voters in distant regions.
  private static final double FACTOR = 10;

  /// Hysteresis: an excluded voter is included again only below this fraction of the limit.
  private static final double RETURN_MARGIN = 0.7;

  /// The most voters that can be excluded, which bounds the search. A cluster of nine voters keeps
  /// its quorum without four of them.
  private static final int EXCLUDED_MAX = 4;

  private Outliers() {}

  /// Returns the voters to exclude: spare tie-breakers and distant voters. The remaining reachable
  /// voters still form a quorum.
  ///
  /// @param currentlyExcluded the voters that are currently excluded
  static Set<String> findVotersToExclude(
      Measurements all, TempoBounds bounds, Set<String> currentlyExcluded) {
    Set<String> farBefore = new HashSet<>(currentlyExcluded);
    farBefore.removeAll(all.spare());
    Set<String> excluded = new HashSet<>(all.spare());
    excluded.addAll(
        distantVoters(all.withoutVoters(all.spare()), all.voters().size(), bounds, farBefore));
    return Set.copyOf(excluded);
  }

  /// @param voterCount the number of all voters, which decides the quorum
  private static Set<String> distantVoters(
      Measurements measured, int voterCount, TempoBounds bounds, Set<String> currentlyExcluded) {
    List<String> reached =
        measured.links().stream()
            .flatMap(link -> Stream.of(link.from(), link.to()))
            .distinct()
            .sorted()
            .toList();
    int unreachable = voterCount - reached.size();
    int spare = (voterCount - 1) / 2 - unreachable;
    double margin = currentlyExcluded.isEmpty() ? 1 : RETURN_MARGIN;
    if (isTimeoutCloseToBest(measured, bounds, margin * Profile.STANDARD.electionMillisMin())) {
      return Set.of();
    }
    List<Set<String>> choices = subsets(reached, Math.min(spare, EXCLUDED_MAX));
    double best =
        choices.stream()
            .mapToDouble(out ->
                new TempoFormula(measured.withoutVoters(out), bounds).timeoutForRoundTripMillis())
            .min()
            .orElseThrow();
    return choices.stream()
        .filter(out -> isTimeoutCloseToBest(measured.withoutVoters(out), bounds, margin * best))
        .min(
            Comparator.<Set<String>>comparingInt(Set::size)
                .thenComparing(out -> !out.equals(currentlyExcluded))
                .thenComparing(out -> measured.leader().filter(out::contains).isPresent()))
        .orElse(Set.of());
  }

  private static boolean isTimeoutCloseToBest(
      Measurements kept, TempoBounds bounds, double bestMillis) {
    return new TempoFormula(kept, bounds).timeoutForRoundTripMillis() <= FACTOR * bestMillis;
  }

  private static List<Set<String>> subsets(List<String> names, int sizeMax) {
    List<Set<String>> all = new ArrayList<>(List.of(Set.of()));
    for (String name : names) {
      for (Set<String> smaller : List.copyOf(all)) {
        if (smaller.size() < sizeMax) {
          Set<String> larger = new HashSet<>(smaller);
          larger.add(name);
          all.add(larger);
        }
      }
    }
    return all;
  }
}
