package io.coxswain.tools.archive;

import io.coxswain.api.backup.Manifest;
import io.coxswain.server.cluster.backup.Replica;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Builds an etcd snapshot file for a point in time, from the last backup before that time and the
/// Raft log after the backup. An instance serves one restore.
public final class PointInTimeRestore {
  private final Archive archive;
  private final RecoveryTarget target;
  private final Consumer<String> progress;

  /// Describes the state in the snapshot file.
  ///
  /// @param base the backup that the replay started from
  /// @param asOf the state contains no write after this time
  /// @param endsEarly whether the archive ends before the target time
  public record Result(Manifest base, long revision, Instant asOf, boolean endsEarly) {}

  /// @param progress receives a message for each step
  public PointInTimeRestore(Archive archive, RecoveryTarget target, Consumer<String> progress) {
    this.archive = archive;
    this.target = target;
    this.progress = progress;
  }

  /// @throws IOException on an I/O error, or if the target cannot be restored; the message then
  ///     names restorable points
  public Result run(Replica.Loader replicas, Scratch scratch, Path file) throws IOException {
    List<Manifest> backups = archive.backups();
    Manifest base = fetchBaseSnapshot(backups, file);
    if (target.isSnapshotOnly()) {
      return new Result(base, base.getRevision(), Times.toInstant(base.getTakenAt()), false);
    }
    return replay(
        backups,
        base,
        replicas,
        scratch,
        file,
        (replica, _, _) -> {
          progress.accept("writing the state of revision " + replica.revision());
          try (OutputStream out = Files.newOutputStream(file)) {
            replica.save(out);
          }
        });
  }

  /// A callback that reads the rebuilt state. The state is deleted when the callback returns.
  public interface StateReader {
    /// @param asOf the state contains no write after this time
    /// @param reachedTarget false if the archived log ends before the target time
    void read(Replica state, Instant asOf, boolean reachedTarget) throws IOException;
  }

  /// Passes the state at the target's time or revision to `reader`, without writing a snapshot file.
  public void read(Replica.Loader replicas, Scratch scratch, StateReader reader)
      throws IOException {
    List<Manifest> backups = archive.backups();
    try (Scratch work = scratch.createChild()) {
      Path file = work.file("snapshot");
      var _ =
          replay(
              backups,
              fetchBaseSnapshot(backups, file),
              replicas,
              work,
              file,
              (state, asOf, reachedTarget) -> {
                Files.delete(file);
                reader.read(state, asOf, reachedTarget);
              });
    }
  }

  private Manifest fetchBaseSnapshot(List<Manifest> backups, Path file) throws IOException {
    Manifest base = chooseBaseSnapshot(backups);
    progress.accept(
        "fetching backup %s (%d MiB)"
            .formatted(base.getId(), Math.ceilDiv(base.getStoredBytes(), 1 << 20)));
    archive.getSnapshot(base, file);
    return base;
  }

  private Result replay(
      List<Manifest> backups,
      Manifest base,
      Replica.Loader replicas,
      Scratch scratch,
      Path file,
      StateReader reader)
      throws IOException {
    Archive.Chain chain = archive.contiguousSegmentsAfter(base.getIndex());
    Optional<Manifest> backupAfterGap =
        backups.stream().filter(later -> later.getIndex() > chain.end()).findFirst();
    progress.accept("loading backup " + base.getId());
    try (Scratch work = scratch.createChild();
        Replica replica = replicas.load(file, work.file("state"))) {
      Replay replay = new Replay(archive, base, replica, target, Long.MAX_VALUE);
      List<Segment> segments = chain.segments();
      for (int i = 0; i < segments.size() && !replay.isFinished(); i++) {
        progress.accept("replaying the Raft log: %d %%".formatted(i * 10 / segments.size() * 10));
        replay.apply(segments.get(i));
      }
      if (!replay.hasReachedTarget()) {
        requireEndOfArchive(chain, backupAfterGap, replica.revision(), replay.stateTime());
      }
      reader.read(replica, replay.stateTime(), replay.hasReachedTarget());
      boolean endsEarly = target.time().isPresent() && !replay.hasReachedTarget();
      return new Result(base, replica.revision(), replay.stateTime(), endsEarly);
    }
  }

  private Manifest chooseBaseSnapshot(List<Manifest> backups) throws IOException {
    Optional<Manifest> base = backups.reversed().stream().filter(target::canStartFrom).findFirst();
    for (Manifests.Rejected other : archive.rejectedManifests()) {
      if (base.isEmpty() || target.prefersBackup(other.id(), base.get())) {
        other.requireKnownFormat();
      }
    }
    if (target.backup().isEmpty() && ArchiveEnd.incarnations(backups).size() > 1) {
      throw new IOException(
          "%s has snapshots of several incarnations of the cluster, which were copied into one directory; name the backup to restore"
              .formatted(archive.location()));
    }
    return base.orElseThrow(() -> noBackupError(backups));
  }

  /// Handles a log that ended before the target. Throws if an exact revision was requested, or if
  /// the archive shows that the cluster had later writes.
  private void requireEndOfArchive(
      Archive.Chain chain, Optional<Manifest> backupAfterGap, long revision, Instant asOf)
      throws IOException {
    Optional<String> later =
        backupAfterGap
            .map(next -> "the next restorable point is backup " + describe(next))
            .or(() ->
                Optional.of("the segment with entry %d is missing".formatted(chain.end() + 1))
                    .filter(_ -> chain.broken()))
            .or(() -> describeRejectedManifestAfter(asOf));
    if (later.isPresent() || target.revision().isPresent()) {
      throw new IOException(
          "the recovery target cannot be restored: the archived Raft log in %s ends at revision %d, %s%s; to give up any later writes, restore that revision"
              .formatted(archive.location(), revision, asOf, later.map("; "::concat).orElse("")));
    }
  }

  /// Describes the newest rejected manifest, if its backup began after `time`.
  private Optional<String> describeRejectedManifestAfter(Instant time) {
    return archive.rejectedManifests().stream()
        .filter(manifest -> manifest.id().compareTo(Archive.backupIdAt(time)) > 0)
        .findFirst()
        .map(Manifests.Rejected::describe);
  }

  private IOException noBackupError(List<Manifest> backups) {
    String wanted =
        target.backup().map(id -> " " + id).orElse("")
            + (target.isSnapshotOnly() ? "" : " from before the recovery target");
    return new IOException(
        "%s has no backup%s%s%s"
            .formatted(
                archive.location(),
                wanted,
                backups.isEmpty()
                    ? ""
                    : "; the oldest is %s, the newest %s"
                        .formatted(describe(backups.getFirst()), describe(backups.getLast())),
                describeRejectedManifestAfter(Instant.EPOCH).map("; "::concat).orElse("")));
  }

  private static String describe(Manifest backup) {
    return "%s (revision %d, %s)"
        .formatted(backup.getId(), backup.getRevision(), Times.toInstant(backup.getTakenAt()));
  }
}
