package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Finding;
import java.util.List;
import java.util.Optional;

/// Keeps findings from flapping. A finding is raised after its symptom has lasted 6 s (longer for
/// some causes), and cleared after the symptom has been clearly absent for 20 s. Only a recent delay
/// raises a finding, and the evidence says so when the symptom has stopped.
///
/// @param next receives the suspected findings, which have not lasted long enough to be raised
record Debounce(Assessment before, Assessment.Builder next, long elapsedMillis, long unixMillis) {
  private static final long BEGIN_MILLIS = 6000;

  /// The delay before a `OneWayPath` finding is raised. It allows time for the DNS records and
  /// connections of a newly started member.
  private static final long PATH_BEGIN_MILLIS = 20_000;

  /// The delay before a finding with an unspecific cause is raised. It is longer than usual because
  /// the evidence for a specific cause can arrive late. For example, the round-trip estimate lags
  /// behind a rise in latency, and a CPU-starved member responds late to probes before it reports
  /// its CPU waits.
  private static final long UNEXPLAINED_BEGIN_MILLIS = 16_000;

  private static final long END_MILLIS = 20_000;

  /// A delay is recent for this long, which covers a few rounds that a busy leader misses.
  private static final long RECENT_MILLIS = 15_000;

  private static final String PAST = "not seen lately; before that, ";

  /// @param aboveRaiseLimit the finding under the normal thresholds
  /// @param aboveClearLimit the finding under the lower thresholds that keep a finding active
  /// @param ageMillis the age of the latest delay behind it
  /// @return the finding that is active after this round
  Optional<Finding> updateFinding(
      Subject subject,
      Optional<Finding> aboveRaiseLimit,
      Optional<Finding> aboveClearLimit,
      long ageMillis) {
    boolean recent = ageMillis < RECENT_MILLIS;
    Optional<Finding> found = find(subject, Findings.of(before));
    boolean worse =
        aboveRaiseLimit.isPresent()
            && (recent || find(subject, before.getSuspectedList()).isPresent())
            && (found.isEmpty()
                || (aboveRaiseLimit.get().getHarmful() && !found.get().getHarmful()));
    Optional<Finding> begun =
        worse
            ? raiseIfPersistent(subject, aboveRaiseLimit.orElseThrow(), recent)
            : Optional.empty();
    return begun
        .or(() ->
            found.flatMap(
                old -> keepOrClearFinding(subject.cause(), old, aboveRaiseLimit, aboveClearLimit)))
        // A finding with pending time keeps the evidence of an earlier round.
        .map(one ->
            recent && aboveClearLimit.isPresent() && one.getPendingMillis() == 0
                ? one
                : markAsPast(one));
  }

  private static Finding markAsPast(Finding finding) {
    return finding.getEvidence().startsWith(PAST)
        ? finding
        : finding.toBuilder().setEvidence(PAST + finding.getEvidence()).build();
  }

  private Optional<Finding> raiseIfPersistent(Subject subject, Finding seen, boolean recent) {
    long lasted =
        find(subject, before.getSuspectedList())
            .map(old -> old.getPendingMillis() + elapsedMillis)
            .orElse(0L);
    if (recent && lasted >= raiseDelayMillis(subject.cause())) {
      return Optional.of(seen.toBuilder().setSinceUnixMillis(unixMillis - lasted).build());
    }
    next.addSuspected(seen.toBuilder().setPendingMillis(lasted));
    return Optional.empty();
  }

  private static long raiseDelayMillis(Cause cause) {
    return switch (cause) {
      case ONE_WAY_PATH -> PATH_BEGIN_MILLIS;
      case TIMING_TOO_TIGHT, UNKNOWN_DELAY -> UNEXPLAINED_BEGIN_MILLIS;
      default -> BEGIN_MILLIS;
    };
  }

  private Optional<Finding> keepOrClearFinding(
      Cause cause,
      Finding old,
      Optional<Finding> aboveRaiseLimit,
      Optional<Finding> aboveClearLimit) {
    // If longer timeouts can resolve the finding, clear it at the normal threshold instead of the
    // lower one. Timeout tuning ignores delays between the two thresholds, so such a delay would
    // otherwise keep the finding active forever.
    boolean retimed = cause.isMitigatedByLongerTimeout() && before.getEpoch() != next.getEpoch();
    boolean exact =
        retimed || (cause.isMitigatedByLongerTimeout() && next.getPolicy().getAutomatic());
    Optional<Finding> now =
        old.getHarmful()
            ? (exact ? aboveRaiseLimit : aboveClearLimit)
            : aboveRaiseLimit.or(() -> aboveClearLimit);
    long pending = old.getPendingMillis() + elapsedMillis;
    if (now.isPresent() && now.get().getHarmful() && !old.getHarmful()) {
      return Optional.of(old);
    }
    boolean holds = now.isPresent() && now.get().getHarmful() == old.getHarmful();
    return holds || retimed || pending >= END_MILLIS
        ? now.map(seen -> seen.toBuilder().setSinceUnixMillis(old.getSinceUnixMillis()).build())
        : Optional.of(old.toBuilder().setPendingMillis(pending).build());
  }

  private static Optional<Finding> find(Subject subject, List<Finding> findings) {
    return findings.stream().filter(subject::matches).findFirst();
  }
}
