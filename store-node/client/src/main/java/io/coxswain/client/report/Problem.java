package io.coxswain.client.report;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Finding;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A diagnosis finding or another problem of a cluster.
///
/// @param culprit the affected member or link, or empty for the whole cluster
/// @param done the action taken so far; may be empty
public record Problem(
    String reason,
    String culprit,
    boolean harmful,
    @Nullable String since,
    String evidence,
    String done,
    String remedy) {
  /// The findings of an assessment, the harmful ones first.
  public static List<Problem> fromAssessment(Assessment assessment) {
    return Stream.concat(
            assessment.getFindingsList().stream(), assessment.getFurtherFindingsList().stream())
        .sorted(Comparator.comparing(finding -> !finding.getHarmful()))
        .map(Problem::of)
        .toList();
  }

  public static Problem of(Finding finding) {
    long since = finding.getSinceUnixMillis();
    return new Problem(
        finding.getCause(),
        finding.getCulprit(),
        finding.getHarmful(),
        since == 0 ? null : Instant.ofEpochSecond(since / 1000).toString(),
        finding.getEvidence(),
        finding.getAction(),
        finding.getRemedy());
  }
}
