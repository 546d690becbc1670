package io.coxswain.tools.archive;

import io.coxswain.api.backup.LogBatch;
import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.storage.StorageFailure;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The last position of the cluster that an archive records. An agent may append to the archive
/// only if the cluster's history contains this position.
///
/// @param index the last Raft index, or 0 if the archive is empty
/// @param revision a lower bound of the cluster's revision
/// @param incarnation the incarnation ID, or 0 if none is recorded
/// @param digest the digest of the last readable entries
public record ArchiveEnd(long index, long revision, long incarnation, LogDigest digest) {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveEnd.class);

  /// The maximum number of trailing segments to read. One segment may not suffice: segments of
  /// earlier releases have no digest of the preceding entries, and the last segment may hold only a
  /// new leader's empty entry.
  private static final int SEGMENTS_MAX = 16;

  private static final ArchiveEnd EMPTY = new ArchiveEnd(0, 0, 0, LogDigest.UNKNOWN);

  public static ArchiveEnd of(Manifest backup) {
    return new ArchiveEnd(
        backup.getIndex(),
        backup.getRevision(),
        backup.getIncarnation(),
        new LogDigest(backup.getPrecedingList()));
  }

  /// Computes the archive's end from its manifests and its last segments.
  public static ArchiveEnd of(Archive archive, List<Manifest> backups) throws IOException {
    ArchiveEnd end = backups.stream().map(ArchiveEnd::of).reduce(EMPTY, ArchiveEnd::merge);
    for (Segment segment : trailingSegments(archive.segmentsFrom(end.index()))) {
      end = end.merge(archive, segment);
    }
    return end;
  }

  /// Returns the cluster incarnation IDs in these manifests. An agent writes only one such ID into
  /// an archive.
  public static Set<Long> incarnations(List<Manifest> backups) {
    return backups.stream()
        .map(Manifest::getIncarnation)
        .filter(incarnation -> incarnation != 0)
        .collect(Collectors.toSet());
  }

  private static List<Segment> trailingSegments(List<Segment> segments) {
    int from = segments.size();
    while (from > Math.max(0, segments.size() - SEGMENTS_MAX)) {
      from--;
      if (segments.getLast().last() - segments.get(from).first() >= 2 * LogDigest.BLOCK) {
        break;
      }
    }
    return segments.subList(from, segments.size());
  }

  private ArchiveEnd merge(Archive archive, Segment segment) throws IOException {
    ArchiveEnd end = this;
    try (SegmentReader reader = archive.open(segment)) {
      for (LogBatch batch = reader.next(); batch != null; batch = reader.next()) {
        end = end.merge(batch);
      }
      return end;
    } catch (StorageFailure | FormatTooNew refused) {
      throw refused;
    } catch (IOException unreadable) {
      // A damaged segment, or one with the previous encryption key, must not stop new backups.
      LOG.atWarn()
          .addKeyValue("path", archive.location())
          .addKeyValue("reason", unreadable.getMessage())
          .log("a segment cannot be compared with the members' Raft log");
      return new ArchiveEnd(Math.max(index, segment.last()), revision, incarnation, digest);
    }
  }

  private ArchiveEnd merge(LogBatch batch) {
    long last = batch.getFirstIndex() + batch.getEntriesCount() - 1;
    LogDigest before =
        batch.getPrecedingCount() > 0 ? new LogDigest(batch.getPrecedingList()) : digest;
    return merge(
        new ArchiveEnd(
            last,
            batch.getRevision(),
            batch.getIncarnation(),
            before.append(batch.getFirstIndex(), batch.getEntriesList())));
  }

  /// Merges two positions of one history into the later one.
  public ArchiveEnd merge(ArchiveEnd other) {
    boolean later = other.index > index && !other.digest.ranges().isEmpty();
    return new ArchiveEnd(
        Math.max(index, other.index),
        Math.max(revision, other.revision),
        incarnation != 0 ? incarnation : other.incarnation,
        later || digest.ranges().isEmpty() ? other.digest : digest);
  }
}
