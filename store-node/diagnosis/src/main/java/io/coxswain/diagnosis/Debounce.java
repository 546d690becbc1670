package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Finding;
import java.util.List;
import java.util.Optional;

/// Keeps findings from flickering: one begins when it was seen for 6 s without a break, and ends when it was clearly absent for 20 s.
///
/// @param next takes the findings that are only suspected
record Debounce(Assessment before, Assessment.Builder next, long elapsedMillis, long unixMillis) {
  private static final long BEGIN_MILLIS = 6000;

  /// Names and connections of a member that has just started take a while.
  private static final long PATH_BEGIN_MILLIS = 20_000;

  /// The evidence of another cause can lag. A quorum that has moved away responds late until the distance has followed, and a member
  /// that loses its CPU echoes late before it reports its waits.
  private static final long UNEXPLAINED_BEGIN_MILLIS = 16_000;

  private static final long END_MILLIS = 20_000;

  /// @param beyond the finding by the limits themselves
  /// @param near the same by lower limits
  /// @return the finding that holds after this round
  Optional<Finding> track(Subject subject, Optional<Finding> beyond, Optional<Finding> near) {
    Optional<Finding> found = of(subject, Findings.of(before));
    boolean worse =
        beyond.isPresent()
            && (found.isEmpty() || (beyond.get().getHarmful() && !found.get().getHarmful()));
    Optional<Finding> begun = worse ? suspect(subject, beyond.orElseThrow()) : Optional.empty();
    return begun.or(() -> found.flatMap(old -> carried(subject.cause(), old, beyond, near)));
  }

  private Optional<Finding> suspect(Subject subject, Finding seen) {
    long lasted =
        of(subject, before.getSuspectedList())
            .map(old -> old.getPendingMillis() + elapsedMillis)
            .orElse(0L);
    if (lasted >= beginMillis(subject.cause())) {
      return Optional.of(seen.toBuilder().setSinceUnixMillis(unixMillis - lasted).build());
    }
    next.addSuspected(seen.toBuilder().setPendingMillis(lasted));
    return Optional.empty();
  }

  private static long beginMillis(Cause cause) {
    return switch (cause) {
      case ONE_WAY_PATH -> PATH_BEGIN_MILLIS;
      case TIMING_TOO_TIGHT, UNKNOWN_DELAY -> UNEXPLAINED_BEGIN_MILLIS;
      default -> BEGIN_MILLIS;
    };
  }

  private Optional<Finding> carried(
      Cause cause, Finding old, Optional<Finding> beyond, Optional<Finding> near) {
    // The planner raises for what is beyond the limit: to ask for more would be to complain for
    // ever.
    boolean retimed = cause.isLateness() && before.getEpoch() != next.getEpoch();
    boolean exact = retimed || (cause.isLateness() && next.getPolicy().getAutomatic());
    Optional<Finding> now = old.getHarmful() ? (exact ? beyond : near) : beyond.or(() -> near);
    long pending = old.getPendingMillis() + elapsedMillis;
    if (now.isPresent() && now.get().getHarmful() && !old.getHarmful()) {
      return Optional.of(old);
    }
    boolean holds = now.isPresent() && now.get().getHarmful() == old.getHarmful();
    return holds || retimed || pending >= END_MILLIS
        ? now.map(seen -> seen.toBuilder().setSinceUnixMillis(old.getSinceUnixMillis()).build())
        : Optional.of(old.toBuilder().setPendingMillis(pending).build());
  }

  private static Optional<Finding> of(Subject subject, List<Finding> findings) {
    return findings.stream().filter(subject::matches).findFirst();
  }
}
