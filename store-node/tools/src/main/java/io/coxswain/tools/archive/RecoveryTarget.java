package io.coxswain.tools.archive;

import com.google.protobuf.Timestamp;
import io.coxswain.api.backup.Manifest;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/// The target of a point-in-time recovery.
///
/// @param backup the ID of the snapshot to start from, or empty for the newest suitable one.
///     Without a time or revision, only that snapshot is restored.
/// @param time writes after this time are excluded
/// @param revision the exact revision to restore
public record RecoveryTarget(
    Optional<String> backup, Optional<Instant> time, OptionalLong revision) {
  public static final RecoveryTarget LATEST =
      new RecoveryTarget(Optional.empty(), Optional.empty(), OptionalLong.empty());

  boolean isSnapshotOnly() {
    return backup.isPresent() && time.isEmpty() && revision.isEmpty();
  }

  boolean includesTime(Timestamp moment) {
    return time.filter(Times.toInstant(moment)::isAfter).isEmpty();
  }

  long revisionMax() {
    return revision.orElse(Long.MAX_VALUE);
  }

  /// Whether a restore would start from the backup `id` rather than from `base`. This considers
  /// only the start time that the ID encodes.
  boolean prefersBackup(String id, Manifest base) {
    return backup.isEmpty()
        && revision.isEmpty()
        && id.compareTo(base.getId()) > 0
        && time.filter(wanted -> id.compareTo(Archive.backupIdAt(wanted)) > 0).isEmpty();
  }

  boolean canStartFrom(Manifest snapshot) {
    return backup.orElse(snapshot.getId()).equals(snapshot.getId())
        && includesTime(snapshot.getTakenAt())
        && snapshot.getRevision() <= revisionMax();
  }
}
