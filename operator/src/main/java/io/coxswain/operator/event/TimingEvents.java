package io.coxswain.operator.event;

import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.tempo.Binding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Emits Events for the members' timeout changes and diagnosis findings. They are derived from
/// changes of the written status, so an operator restart does not repeat them.
public final class TimingEvents {
  private TimingEvents() {}

  /// Emits an Event for each change between two timing statuses, which are null if unknown.
  public static void emit(
      EventWriter events,
      EventWriter.Subject subject,
      @Nullable TimingStatus before,
      @Nullable TimingStatus after) {
    if (after == null) {
      return;
    }
    boolean tuned = after.binding() != null && !after.binding().equals(Binding.FIXED.label());
    if (before != null && before.epoch() != after.epoch() && tuned) {
      events.emitNormal(
          subject,
          Reason.TIMING_CHANGED,
          "the leader set the heartbeat interval and election timeout to %d/%d ms; %s"
              .formatted(after.heartbeatMillis(), after.electionMillis(), after.reason()));
    }
    Map<Kind, List<TimingStatus.Finding>> previous = findingsByKind(before);
    Map<Kind, List<TimingStatus.Finding>> current = findingsByKind(after);
    previous.forEach((kind, group) -> {
      List<TimingStatus.Finding> cleared = missingFrom(findings(after), group);
      if (!current.containsKey(kind) && !cleared.isEmpty()) {
        events.emitNormal(
            subject,
            Reason.FINDING_ENDED,
            "the finding %s (%s) has cleared; it began at %s"
                .formatted(kind.reason(), culprits(cleared), earliestStart(cleared)));
      }
    });
    current.forEach((kind, group) -> {
      if (!missingFrom(previous.getOrDefault(kind, List.of()), group).isEmpty()) {
        emitGroup(events, subject, group);
      }
    });
  }

  /// Findings of the same kind share one Event, whichever members or links they name.
  private record Kind(String reason, boolean harmful) {}

  private static Map<Kind, List<TimingStatus.Finding>> findingsByKind(
      @Nullable TimingStatus status) {
    return findings(status).stream()
        .collect(
            Collectors.groupingBy(
                one -> new Kind(one.reason(), one.harmful()),
                LinkedHashMap::new,
                Collectors.toList()));
  }

  /// Returns the candidates for which `known` has no finding with the same reason and culprit.
  private static List<TimingStatus.Finding> missingFrom(
      List<TimingStatus.Finding> known, List<TimingStatus.Finding> candidates) {
    return candidates.stream()
        .filter(one -> known.stream().noneMatch(other -> isSame(one, other)))
        .toList();
  }

  private static boolean isSame(TimingStatus.Finding one, TimingStatus.Finding other) {
    return one.reason().equals(other.reason()) && one.culprit().equals(other.culprit());
  }

  /// Emits one Event for findings of one kind. Its key is their earliest start, so a member that is
  /// affected later updates the existing Event.
  private static void emitGroup(
      EventWriter events, EventWriter.Subject subject, List<TimingStatus.Finding> group) {
    TimingStatus.Finding first = group.getFirst();
    Reason reason = Reason.ofFinding(first.reason());
    String message =
        group.size() == 1
            ? first.message()
            : "affects %s; for example, %s".formatted(culprits(group), first.message());
    String key = first.reason() + " " + earliestStart(group);
    if (first.harmful()) {
      events.emitWarning(subject, reason, message, key, 1);
    } else {
      events.emitOrUpdateNormal(subject, reason, message, key);
    }
  }

  private static String culprits(List<TimingStatus.Finding> group) {
    return group.stream()
        .map(TimingStatus.Finding::culprit)
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static String earliestStart(List<TimingStatus.Finding> group) {
    return group.stream().map(TimingStatus.Finding::since).min(String::compareTo).orElseThrow();
  }

  private static List<TimingStatus.Finding> findings(@Nullable TimingStatus status) {
    return Optional.ofNullable(status).map(TimingStatus::findings).orElse(List.of());
  }
}
