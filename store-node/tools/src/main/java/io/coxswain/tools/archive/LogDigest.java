package io.coxswain.tools.archive;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.coxswain.api.backup.EntryRange;
import java.util.ArrayList;
import java.util.List;

/// Hashes of the entries just before a position in the Raft log, which tell two histories apart.
///
/// It covers the current block of [#BLOCK] entries and the block before, as far as they are known. Blocks begin at fixed indexes, so the
/// digest depends neither on how the log was cut into batches nor on when an agent started.
///
/// @param ranges at most two, in the order of the log
public record LogDigest(List<EntryRange> ranges) {
  public static final LogDigest UNKNOWN = new LogDigest(List.of());

  /// The number of entries in a block. It is part of the stored format.
  public static final int BLOCK = 64;

  /// The first index of the block that contains this entry.
  public static long blockStart(long index) {
    return (index - 1) / BLOCK * BLOCK + 1;
  }

  /// Returns the digest extended by `entries`, or a new digest if they are not contiguous with this
  /// one.
  public LogDigest append(long firstIndex, List<ByteString> entries) {
    List<EntryRange> next = new ArrayList<>();
    if (!ranges.isEmpty() && ranges.getLast().getLastIndex() == firstIndex - 1) {
      next.addAll(ranges);
    }
    long index = firstIndex;
    for (ByteString entry : entries) {
      EntryRange range =
          next.isEmpty() || blockStart(index) == index
              ? EntryRange.newBuilder().setFirstIndex(index).build()
              : next.removeLast();
      byte[] hash =
          Hashing.sha256()
              .newHasher()
              .putBytes(range.getSha256().asReadOnlyByteBuffer())
              .putBytes(entry.asReadOnlyByteBuffer())
              .hash()
              .asBytes();
      next.add(
          range.toBuilder().setLastIndex(index++).setSha256(ByteString.copyFrom(hash)).build());
      if (next.size() > 2) {
        next.removeFirst();
      }
    }
    return new LogDigest(List.copyOf(next));
  }

  /// Whether the two digests have different hashes for the same index range.
  public boolean contradicts(LogDigest other) {
    return ranges.stream()
        .anyMatch(ours ->
            other.ranges.stream()
                .anyMatch(theirs ->
                    ours.getFirstIndex() == theirs.getFirstIndex()
                        && ours.getLastIndex() == theirs.getLastIndex()
                        && !ours.getSha256().equals(theirs.getSha256())));
  }

  /// Returns whichever of two digests of the same position covers more entries.
  LogDigest selectLonger(LogDigest other) {
    return other.firstIndex() < firstIndex() ? other : this;
  }

  private long firstIndex() {
    return ranges.isEmpty() ? Long.MAX_VALUE : ranges.getFirst().getFirstIndex();
  }
}
