package io.coxswain.tempo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the voters that are left out of the timing, because the others need a far shorter one: with a single voter
/// behind a link of seconds, the death of a leader would go unnoticed for most of a minute.
///
/// Every choice that leaves a quorum is tried, and the smallest is taken that comes near the best.
final class Outliers {
  /// How many times the best timeout is still near. Distant regions stay below it.
  private static final double FACTOR = 10;

  /// A voter comes back when it is clearly below the limit.
  private static final double RETURN_MARGIN = 0.7;

  /// Bounds the search; it is all that nine voters can spare.
  private static final int LEFT_OUT_MAX = 4;

  private Outliers() {}

  /// The spare tie-breakers and the far voters. At most as many as the cluster can spare, those that can't be reached at all included.
  ///
  /// @param before those that were left out until now
  static Set<String> of(Measurements all, TempoBounds bounds, Set<String> before) {
    Set<String> farBefore = new HashSet<>(before);
    farBefore.removeAll(all.spare());
    Set<String> leftOut = new HashSet<>(all.spare());
    leftOut.addAll(far(all.without(all.spare()), all.voters().size(), bounds, farBefore));
    return Set.copyOf(leftOut);
  }

  /// @param voters the number of all voters, which decides the quorum
  private static Set<String> far(
      Measurements measured, int voters, TempoBounds bounds, Set<String> before) {
    List<String> reached =
        measured.links().stream()
            .flatMap(link -> Stream.of(link.from(), link.to()))
            .distinct()
            .sorted()
            .toList();
    int unreachable = voters - reached.size();
    int spare = (voters - 1) / 2 - unreachable;
    double margin = before.isEmpty() ? 1 : RETURN_MARGIN;
    if (isNear(measured, bounds, margin * TempoFormula.ELECTION_MILLIS_MIN)) {
      return Set.of();
    }
    List<Set<String>> choices = subsets(reached, Math.min(spare, LEFT_OUT_MAX));
    double best =
        choices.stream()
            .mapToDouble(out -> new TempoFormula(measured.without(out), bounds).distanceMillis())
            .min()
            .orElseThrow();
    return choices.stream()
        .filter(out -> isNear(measured.without(out), bounds, margin * best))
        .min(
            Comparator.<Set<String>>comparingInt(Set::size)
                .thenComparing(out -> !out.equals(before))
                .thenComparing(out -> measured.leader().filter(out::contains).isPresent()))
        .orElse(Set.of());
  }

  private static boolean isNear(Measurements kept, TempoBounds bounds, double bestMillis) {
    return new TempoFormula(kept, bounds).distanceMillis() <= FACTOR * bestMillis;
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
