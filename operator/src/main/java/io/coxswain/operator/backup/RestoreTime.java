package io.coxswain.operator.backup;

import io.coxswain.api.backup.Manifest;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.operator.view.ClusterView;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;

/// The time in `restore.at.time`.
public final class RestoreTime {
  private RestoreTime() {}

  /// Reads RFC 3339, and the variants that `date` and databases print: a space instead of `T`, no seconds, and the zones `UTC`, `+01` and `+0100`.
  ///
  /// @return empty if there is no such time
  static Optional<Instant> parse(String text) {
    String standard =
        text.toUpperCase(Locale.ROOT)
            .replaceFirst("^(.{10}) ", "$1T")
            .replace(" ", "")
            .replace("UTC", "Z")
            .replaceFirst("([-+]\\d\\d)(\\d\\d)$", "$1:$2");
    try {
      return Optional.of(OffsetDateTime.parse(standard).toInstant());
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /// An error message if the requested time precedes the cluster's oldest backup. An empty result
  /// does not prove that the backups cover the time: only the restore pod can tell.
  public static Optional<String> checkNotBeforeOldestBackup(ClusterView view, RestoreSpec spec) {
    Optional<Instant> oldest =
        Backups.agentReport(view)
            .filter(report -> spec.from() == null && report.getListed())
            .flatMap(report -> report.getBackupsList().stream().findFirst())
            .map(Manifest::getTakenAt)
            .map(at -> Instant.ofEpochSecond(at.getSeconds(), at.getNanos()));
    return Optional.ofNullable(spec.at())
        .map(RestoreSpec.At::time)
        .flatMap(RestoreTime::parse)
        .flatMap(wanted ->
            oldest
                .filter(wanted::isBefore)
                .map(first ->
                    "%s is before the oldest backup; choose a time after %s"
                        .formatted(wanted, first)));
  }
}
