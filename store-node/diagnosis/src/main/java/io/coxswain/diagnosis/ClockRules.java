package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.ClockOffset;
import io.coxswain.api.telemetry.LinkTelemetry;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects wall clocks that differ between members.
///
/// A member is named if its clock differs from those of a majority that agree with each other. Any
/// other difference names both members, because either clock may be the wrong one. Two clocks
/// differ, or agree, only if that holds for every offset within the error of the measurement.
record ClockRules(ClusterTelemetry cluster, Thresholds limits) {
  /// The difference above which etcd logs "prober found high clock drift".
  private static final double OFFSET_MILLIS_MAX = 1000;

  Stream<Symptom> symptoms() {
    List<Symptom> outliers = membersByName().flatMap(id -> checkMember(id).stream()).toList();
    List<Long> others =
        membersByName()
            .filter(id -> outliers.stream().noneMatch(one -> one.members().contains(id)))
            .toList();
    Stream<Symptom> pairs =
        others.stream()
            .flatMap(id ->
                others.subList(others.indexOf(id) + 1, others.size()).stream()
                    .filter(other -> differ(id, other))
                    .map(other -> newSymptom(List.of(id, other), List.of(other))));
    return Stream.concat(outliers.stream(), pairs);
  }

  private Optional<Symptom> checkMember(long id) {
    List<Long> differing = membersByName().filter(other -> differ(id, other)).toList();
    return differing.stream()
        .map(one -> differing.stream().filter(other -> agree(one, other)).toList())
        .filter(agreeing -> agreeing.size() > membersByName().count() / 2)
        .findFirst()
        .map(majority -> newSymptom(List.of(id), majority));
  }

  private Stream<Long> membersByName() {
    return Stream.concat(cluster.voters().stream(), cluster.members().keySet().stream())
        .distinct()
        .sorted(Comparator.comparing(cluster::name));
  }

  private boolean differ(long one, long other) {
    return offset(one, other)
        .filter(offset ->
            limits.exceeds(
                Math.abs(offset.getMillis()) - offset.getErrorMillis(), OFFSET_MILLIS_MAX))
        .isPresent();
  }

  private boolean agree(long one, long other) {
    return one == other
        || offset(one, other)
            .filter(offset ->
                Math.abs(offset.getMillis()) + offset.getErrorMillis() <= OFFSET_MILLIS_MAX)
            .isPresent();
  }

  /// How far the clock of `id` is ahead of that of `reference`, by whichever of the two has
  /// measured it more precisely.
  private Optional<ClockOffset> offset(long id, long reference) {
    return Stream.concat(
            measuredBy(reference, id),
            measuredBy(id, reference)
                .map(reverse -> reverse.toBuilder().setMillis(-reverse.getMillis()).build()))
        .min(Comparator.comparingDouble(ClockOffset::getErrorMillis));
  }

  private Stream<ClockOffset> measuredBy(long from, long to) {
    return cluster.telemetryOf(from).getLinksList().stream()
        .filter(link -> link.getMemberId() == to && link.hasClockOffset())
        .map(LinkTelemetry::getClockOffset);
  }

  /// @param references the members with whose clocks the first culprit's is compared
  private Symptom newSymptom(List<Long> culprits, List<Long> references) {
    ClockOffset offset = offset(culprits.getFirst(), references.getFirst()).orElseThrow();
    double millis = Math.abs(offset.getMillis());
    return new Symptom(
        Cause.CLOCK_DIFFERENCE,
        culprits,
        false,
        millis,
        String.format(
            Locale.ROOT,
            "the clock of %s is %.1f s %s that of %s, measured to within %.1f s%s; the threshold"
                + " is 1 s",
            cluster.name(culprits.getFirst()),
            millis / 1000,
            offset.getMillis() > 0 ? "ahead of" : "behind",
            references.stream().map(cluster::name).collect(Collectors.joining(" and ")),
            Math.ceil(offset.getErrorMillis() / 100) / 10,
            culprits.size() > 1 ? ", and no majority shows which one is wrong" : ""));
  }
}
