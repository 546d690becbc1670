package io.coxswain.tools.archive;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.Manifest;
import io.coxswain.client.Failures;
import io.coxswain.server.cluster.backup.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Replays the archived log of a period. After a gap or an unreadable object it continues from the
/// next snapshot.
///
/// @param progress receives a message for each step
public record LogScan(
    Archive archive, Replica.Loader replicas, Scratch scratch, Consumer<String> progress) {
  /// Applies entries to the state, and may inspect it between them.
  public interface Applier {
    /// @param readAt when the agent read the entries
    void apply(Replica state, List<ByteString> entries, Instant readAt) throws IOException;
  }

  /// A revision, and a time by which the cluster had reached it.
  public record Point(long revision, Instant time) {
    static Point of(Manifest backup) {
      return new Point(backup.getRevision(), Times.toInstant(backup.getTakenAt()));
    }
  }

  /// A range of revisions that could not be replayed.
  ///
  /// @param through the snapshot that ends the gap, or empty if no snapshot follows
  public record Gap(Point after, Optional<Point> through, String cause) {}

  /// The part of the requested period that was replayed: all changes after `oldest` and up to
  /// `end`, except those in the gaps.
  ///
  /// @param oldest the archive's first snapshot
  /// @param reachedUntil whether the archive continues past the period
  public record Coverage(Point oldest, Point end, boolean reachedUntil, List<Gap> gaps) {}

  /// The result of replaying from one snapshot.
  private record Run(long index, Point end, boolean reachedUntil, Optional<String> problem) {}

  /// Passes the entries that were read from `since` to `until`, both inclusive, to `applier`.
  public Coverage run(Instant since, Optional<Instant> until, Applier applier) throws IOException {
    RecoveryTarget target = new RecoveryTarget(Optional.empty(), until, OptionalLong.empty());
    List<Manifest> backups = archive.backups();
    requireUsable(backups, target);
    Applier inPeriod =
        (state, entries, readAt) -> {
          if (readAt.isBefore(since)) {
            state.apply(entries);
          } else {
            applier.apply(state, entries, readAt);
          }
        };
    Manifest base =
        backups.reversed().stream()
            .filter(backup -> Point.of(backup).time().isBefore(since))
            .findFirst()
            .orElse(backups.getFirst());
    List<Gap> gaps = new ArrayList<>();
    while (true) {
      Run run = replay(base, target, inPeriod);
      // A later snapshot at the same index can replace one that is unreadable.
      Optional<Manifest> next =
          backups.stream()
              .skip(backups.indexOf(base) + 1L)
              .filter(backup -> !run.reachedUntil() && backup.getIndex() >= run.index())
              .findFirst();
      if (next.map(backup -> backup.getRevision() != run.end().revision())
          .orElse(run.problem().isPresent())) {
        gaps.add(
            new Gap(
                run.end(),
                next.map(Point::of),
                run.problem().orElse("the Raft log was not archived")));
      }
      if (next.isEmpty() || !target.canStartFrom(next.get())) {
        return new Coverage(
            Point.of(backups.getFirst()), run.end(), run.reachedUntil() || next.isPresent(), gaps);
      }
      base = next.get();
    }
  }

  private void requireUsable(List<Manifest> backups, RecoveryTarget target) throws IOException {
    archive.requireKnownFormat();
    if (backups.isEmpty()) {
      throw new IOException(
          "%s has no usable backup%s"
              .formatted(
                  archive.location(),
                  archive.rejectedManifests().stream()
                      .findFirst()
                      .map(one -> "; " + one.describe())
                      .orElse("")));
    }
    if (ArchiveEnd.incarnations(backups).size() > 1) {
      throw new IOException(
          "%s has snapshots of several incarnations of the cluster; move them into separate storage locations"
              .formatted(archive.location()));
    }
    if (backups.stream().noneMatch(backup -> backup.getKeyId().equals(archive.encryptionKeyId()))) {
      archive.requireMatchingEncryptionKey(backups.getLast());
    }
    if (!target.canStartFrom(backups.getFirst())) {
      throw new IOException(
          "the period ends before the oldest backup; choose a time after "
              + Point.of(backups.getFirst()).time());
    }
  }

  private Run replay(Manifest base, RecoveryTarget target, Applier applier) throws IOException {
    Archive.Chain chain = archive.contiguousSegmentsAfter(base.getIndex());
    Optional<String> problem =
        Optional.of("the segment with entry %d is missing".formatted(chain.end() + 1))
            .filter(_ -> chain.broken());
    List<Segment> segments = chain.segments();
    if (segments.isEmpty()) {
      return new Run(base.getIndex(), Point.of(base), false, problem);
    }
    try (Scratch work = scratch.createChild()) {
      Path file = work.file("snapshot");
      progress.accept("loading backup " + base.getId());
      try {
        archive.getSnapshot(base, file);
      } catch (IOException unreadable) {
        return new Run(
            base.getIndex(), Point.of(base), false, Optional.of(Failures.describe(unreadable)));
      }
      try (Replica state = replicas.load(file, work.file("state"))) {
        Files.delete(file);
        Replay replay = new Replay(archive, base, state, target, Long.MAX_VALUE);
        try {
          for (int i = 0; i < segments.size() && !replay.isFinished(); i++) {
            progress.accept("replaying the Raft log at " + replay.stateTime());
            replay.apply(segments.get(i), applier);
          }
        } catch (IOException unreadable) {
          problem = Optional.of(Failures.describe(unreadable));
        }
        return new Run(
            state.index(),
            new Point(state.revision(), replay.stateTime()),
            replay.isFinished(),
            problem.filter(_ -> !replay.isFinished()));
      }
    }
  }
}
