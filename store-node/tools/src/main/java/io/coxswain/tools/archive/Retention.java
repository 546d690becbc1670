package io.coxswain.tools.archive;

import io.coxswain.api.backup.Manifest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides which backups to keep: those within both the count limit and the age limit, and always
/// the newest.
///
/// Snapshots that close a gap in the log can follow each other within seconds, so they are counted
/// separately and never displace the others.
///
/// @param count how many scheduled or requested snapshots to keep, at least 1. Up to the same
///     number of gap snapshots is kept in addition, if they are newer than the oldest scheduled or
///     requested snapshot that is kept.
/// @param age the point-in-time recovery window, or empty for no limit. The last backup before the
///     window is kept too.
public record Retention(int count, Optional<Duration> age) {
  /// Returns the backups to keep. The argument and the result are ordered oldest first.
  public List<Manifest> backupsToKeep(List<Manifest> backups, Instant now) {
    Instant horizon = age.map(now::minus).orElse(Instant.MIN);
    int limit = Math.max(1, count);
    List<Manifest> kept = new ArrayList<>();
    int regular = 0;
    int gaps = 0;
    for (Manifest backup : backups.reversed()) {
      if (!backup.getClosesGap()) {
        regular++;
        kept.add(backup);
      } else if (gaps < limit) {
        gaps++;
        kept.add(backup);
      }
      if (regular == limit || Times.toInstant(kept.getLast().getTakenAt()).isBefore(horizon)) {
        break;
      }
    }
    return List.copyOf(kept.reversed());
  }
}
