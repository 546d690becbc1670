package io.coxswain.operator.event;

import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.tempo.Binding;
import java.util.List;
import java.util.Optional;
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
    for (TimingStatus.Finding old : findings(before)) {
      if (findings(after).stream().noneMatch(now -> isSame(old, now))) {
        events.emitNormal(
            subject,
            Reason.FINDING_ENDED,
            "the finding %s (%s) has cleared; it began at %s"
                .formatted(old.reason(), old.culprit(), old.since()));
      }
    }
    for (TimingStatus.Finding now : findings(after)) {
      if (findings(before).stream()
          .noneMatch(old -> isSame(old, now) && old.harmful() == now.harmful())) {
        emitFinding(events, subject, now);
      }
    }
  }

  private static boolean isSame(TimingStatus.Finding one, TimingStatus.Finding other) {
    return one.reason().equals(other.reason()) && one.culprit().equals(other.culprit());
  }

  private static void emitFinding(
      EventWriter events, EventWriter.Subject subject, TimingStatus.Finding finding) {
    Reason reason = Reason.ofFinding(finding.reason());
    if (finding.harmful()) {
      events.emitWarning(
          subject, reason, finding.message(), finding.culprit() + " " + finding.since(), 1);
    } else {
      events.emitNormal(subject, reason, finding.message());
    }
  }

  private static List<TimingStatus.Finding> findings(@Nullable TimingStatus status) {
    return Optional.ofNullable(status).map(TimingStatus::findings).orElse(List.of());
  }
}
