package io.coxswain.tools.archive;

import io.coxswain.api.backup.LogBatch;
import io.coxswain.api.backup.Manifest;
import io.coxswain.server.backup.Replica;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Makes etcd's snapshot file of a moment in the past: from the last backup before it, and the log after that. For one use.
public final class PointInTimeRestore {
  private final Archive archive;
  private final RecoveryTarget target;
  private final Consumer<String> progress;
  private Instant moment = Instant.EPOCH;

  /// The content of the file.
  ///
  /// @param base the backup that it began with
  /// @param moment nothing in it was written later
  public record Result(Manifest base, long revision, Instant moment) {}

  /// @param progress told each step in words
  public PointInTimeRestore(Archive archive, RecoveryTarget target, Consumer<String> progress) {
    this.archive = archive;
    this.target = target;
    this.progress = progress;
  }

  /// @throws IOException also if that moment can't be had, with those that can
  public Result run(Replica.Loader replicas, Scratch scratch, Path file) throws IOException {
    List<Manifest> backups = archive.backups();
    Manifest base =
        backups.reversed().stream()
            .filter(target::mayBeginWith)
            .findFirst()
            .orElseThrow(() -> noBase(backups));
    moment = Times.instant(base.getTakenAt());
    progress.accept(
        "fetching backup %s (%d MiB)"
            .formatted(base.getId(), Math.ceilDiv(base.getStoredBytes(), 1 << 20)));
    archive.getSnapshot(base, file);
    if (target.isBackupAlone()) {
      return new Result(base, base.getRevision(), moment);
    }
    Archive.Chain chain = archive.chainAfter(base.getIndex());
    Optional<Manifest> beyond =
        backups.stream().filter(later -> later.getIndex() > chain.end()).findFirst();
    progress.accept("loading backup " + base.getId());
    try (Scratch work = scratch.child();
        Replica replica = replicas.load(file, work.file("state"))) {
      if (replica.index() != base.getIndex() || replica.revision() != base.getRevision()) {
        throw new IOException(
            "the manifest of backup %s does not match its snapshot, which is at revision %d; restore another backup"
                .formatted(base.getId(), replica.revision()));
      }
      if (!replay(chain.segments(), replica, work.file("segment"))) {
        requireEndOfArchive(chain, beyond, replica.revision());
      }
      progress.accept("writing the state of revision " + replica.revision());
      try (OutputStream out = Files.newOutputStream(file)) {
        replica.save(out);
      }
      return new Result(base, replica.revision(), moment);
    }
  }

  /// The log ended before the target. That is the latest state only if the archive shows no later one.
  private void requireEndOfArchive(Archive.Chain chain, Optional<Manifest> beyond, long revision)
      throws IOException {
    Optional<String> later =
        beyond
            .map(next -> "the next restorable point is backup " + describe(next))
            .or(() ->
                Optional.of("the segment with entry %d is missing".formatted(chain.end() + 1))
                    .filter(_ -> chain.broken()))
            .or(() -> archive.rejectedAfter(moment));
    if (later.isPresent() || target.revision().isPresent()) {
      throw new IOException(
          "the recovery target cannot be restored: the archived Raft log in %s ends at revision %d, %s%s; to give up any later writes, restore that revision"
              .formatted(archive.location(), revision, moment, later.map("; "::concat).orElse("")));
    }
  }

  private IOException noBase(List<Manifest> backups) {
    String wanted =
        target.backup().map(id -> " " + id).orElse("")
            + (target.isBackupAlone() ? "" : " from before the recovery target");
    return new IOException(
        "%s has no backup%s%s%s"
            .formatted(
                archive.location(),
                wanted,
                backups.isEmpty()
                    ? ""
                    : "; the oldest is %s, the newest %s"
                        .formatted(describe(backups.getFirst()), describe(backups.getLast())),
                archive.rejectedAfter(Instant.EPOCH).map("; "::concat).orElse("")));
  }

  private static String describe(Manifest backup) {
    return "%s (revision %d, %s)"
        .formatted(backup.getId(), backup.getRevision(), Times.instant(backup.getTakenAt()));
  }

  /// Answers whether the target was reached before the log ended.
  private boolean replay(List<Segment> segments, Replica replica, Path file) throws IOException {
    for (int i = 0; i < segments.size() && replica.revision() < target.revisionMax(); i++) {
      progress.accept("replaying the Raft log: %d %%".formatted(i * 10 / segments.size() * 10));
      if (replay(segments.get(i), replica, file)) {
        return true;
      }
    }
    return replica.revision() == target.revisionMax() || target.time().equals(Optional.of(moment));
  }

  private boolean replay(Segment segment, Replica replica, Path file) throws IOException {
    archive.getSegment(segment, file);
    long next = segment.first();
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      for (LogBatch batch = LogBatch.parseDelimitedFrom(in);
          batch != null;
          batch = LogBatch.parseDelimitedFrom(in)) {
        if (!batch.getClusterId().isEmpty() && !batch.getClusterId().equals(archive.clusterId())) {
          throw damaged(segment, "belongs to another cluster");
        }
        if (batch.getFirstIndex() != next) {
          throw damaged(
              segment,
              "has entry %d in the place of entry %d".formatted(batch.getFirstIndex(), next));
        }
        if (!target.allows(batch.getReadAt()) || apply(batch, replica)) {
          return true;
        }
        next += batch.getEntriesCount();
      }
    }
    if (next != segment.last() + 1) {
      throw damaged(segment, "ends at entry %d".formatted(next - 1));
    }
    return false;
  }

  private IOException damaged(Segment segment, String finding) {
    return new IOException(
        "the archived Raft log in %s is damaged: the segment %s %s; restore a time up to %s"
            .formatted(archive.location(), segment.name(), finding, moment));
  }

  /// Answers whether the wanted revision is reached.
  private boolean apply(LogBatch batch, Replica replica) throws IOException {
    long last = batch.getFirstIndex() + batch.getEntriesCount() - 1;
    while (replica.index() < last && replica.revision() < target.revisionMax()) {
      int from = (int) (replica.index() + 1 - batch.getFirstIndex());
      // An entry makes one revision at most.
      int count = (int) Math.min(last - replica.index(), target.revisionMax() - replica.revision());
      replica.apply(batch.getEntriesList().subList(from, from + count));
      moment = Times.instant(batch.getReadAt());
    }
    if (replica.index() == last
        && batch.getRevision() != 0
        && batch.getRevision() != replica.revision()) {
      throw new IOException(
          "the archived Raft log in %s does not match its snapshot: after entry %d the cluster was at revision %d, but the replay is at %d; restore the backup without a time or revision"
              .formatted(archive.location(), last, batch.getRevision(), replica.revision()));
    }
    return replica.revision() == target.revisionMax();
  }
}
