package io.coxswain.tools.archive;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.LogBatch;
import java.io.IOException;
import java.util.List;

/// Reads a cluster's archived Raft log without a snapshot, for a standby that already has the state before it.
public record ArchivedLog(Archives archives) {
  /// Receives consecutive entries.
  public interface Visitor {
    /// Returns true to continue with the next entries.
    boolean visit(long firstIndex, List<ByteString> entries) throws IOException;
  }

  /// Visits the entries that follow an index, up to the first gap.
  ///
  /// @param clusterId selects the archives to read. The incarnation ID is not enough, because below
  ///     feature level 3 a quorum recovery does not change it
  /// @return whether any entry was visited
  public boolean visitAfter(long clusterId, long incarnation, long index, Visitor visitor)
      throws IOException {
    long next = index + 1;
    for (Archive archive : archives.listForCluster(Long.toHexString(clusterId))) {
      if (archive.backups().stream().anyMatch(backup -> backup.getIncarnation() == incarnation)) {
        for (Segment segment : archive.contiguousSegmentsAfter(next - 1).segments()) {
          try (SegmentReader reader = archive.open(segment)) {
            for (LogBatch batch = reader.next(); batch != null; batch = reader.next()) {
              List<ByteString> entries = entriesFrom(next, incarnation, segment, batch);
              if (!entries.isEmpty() && !visitor.visit(next, entries)) {
                return true;
              }
              next += entries.size();
            }
          }
        }
      }
    }
    return next > index + 1;
  }

  private static List<ByteString> entriesFrom(
      long index, long incarnation, Segment segment, LogBatch batch) throws IOException {
    long known = index - batch.getFirstIndex();
    if (known >= batch.getEntriesCount()) {
      return List.of();
    }
    if (batch.getIncarnation() != incarnation) {
      throw new SegmentReader.Mismatch(segment, "belongs to another incarnation of the cluster");
    }
    return batch.getEntriesList().subList((int) known, batch.getEntriesCount());
  }
}
