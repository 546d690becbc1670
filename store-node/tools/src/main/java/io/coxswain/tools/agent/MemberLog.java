package io.coxswain.tools.agent;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.EntryRange;
import io.coxswain.tools.archive.LogDigest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Hashes past entries of the members' Raft log.
record MemberLog(BackupSource source) {
  enum Comparison {
    SAME,
    DIFFERENT,
    /// No comparison is possible: the members have discarded the entries, or all entries are empty.
    UNKNOWN
  }

  private record Hashed(LogDigest digest, boolean hasContent) {}

  /// Returns the digest of the entries that end at `index`, which must be applied. A block whose
  /// first entries the members have discarded is omitted.
  LogDigest digestAt(long index) throws IOException {
    long start = LogDigest.blockStart(index);
    Optional<Hashed> found = hashEntries(Math.max(1, start - LogDigest.BLOCK), index);
    if (found.isEmpty() && start > 1) {
      found = hashEntries(start, index);
    }
    return found.map(Hashed::digest).orElse(LogDigest.UNKNOWN);
  }

  Comparison compare(LogDigest archived) throws IOException {
    Comparison result = Comparison.UNKNOWN;
    for (EntryRange range : archived.ranges()) {
      Optional<Hashed> found = hashEntries(range.getFirstIndex(), range.getLastIndex());
      if (found.filter(hashed -> hashed.digest().contradicts(archived)).isPresent()) {
        return Comparison.DIFFERENT;
      }
      if (found.filter(Hashed::hasContent).isPresent()) {
        result = Comparison.SAME;
      }
    }
    return result;
  }

  private Optional<Hashed> hashEntries(long first, long last) throws IOException {
    LogDigest digest = LogDigest.UNKNOWN;
    boolean hasContent = false;
    for (long next = first; next <= last; ) {
      List<ByteString> entries = source.readOnSeparateConnection(next).getEntriesList();
      if (entries.isEmpty()) {
        return Optional.empty();
      }
      entries = entries.subList(0, (int) Math.min(entries.size(), last + 1 - next));
      digest = digest.append(next, entries);
      hasContent |= entries.stream().anyMatch(entry -> !entry.isEmpty());
      next += entries.size();
    }
    return Optional.of(new Hashed(digest, hasContent));
  }
}
