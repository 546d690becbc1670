package io.coxswain.raft;

import java.util.ArrayDeque;

/// Tracks which of the batches submitted for writing are on disk.
///
/// A batch is identified by a sequence number, not by its last entry. An entry can be overwritten
/// and then restored while writes are in flight, so the same `(term, index)` can be written twice.
final class PersistQueue {
  private static final long NEXT_BATCH = Long.MAX_VALUE;

  private static final class Batch {
    final long sequence;
    final long term;
    final long vote;

    /// The last log index that this batch makes durable. Truncating the log lowers this index.
    long lastIndex;

    Batch(long sequence, long lastIndex, long term, long vote) {
      this.sequence = sequence;
      this.lastIndex = lastIndex;
      this.term = term;
      this.vote = vote;
    }
  }

  private final ArrayDeque<Batch> inFlight = new ArrayDeque<>();
  private long persistedIndex;
  private long durableTerm;
  private long durableVote;

  /// The batch that [#isCommitSyncPending()] waits for, or 0.
  private long commitSequence;

  PersistQueue(long persistedIndex, HardState hardState) {
    this.persistedIndex = persistedIndex;
    this.durableTerm = hardState.term();
    this.durableVote = hardState.vote();
  }

  /// The index up to which the current in-memory log is durable.
  long persistedIndex() {
    return persistedIndex;
  }

  /// Whether the term on disk is at least `term`.
  boolean isTermDurable(long term) {
    return durableTerm >= term;
  }

  boolean isVoteDurable(long term, long vote) {
    return durableTerm == term && durableVote == vote;
  }

  /// Requests an fsync of the current commit index. A change of the commit index alone is normally
  /// not fsynced.
  void requestCommitSync() {
    commitSequence = NEXT_BATCH;
  }

  /// Whether the fsync from [#requestCommitSync()] is outstanding. Until it completes, no entry is applied
  /// and no message is sent.
  boolean isCommitSyncPending() {
    return commitSequence != 0;
  }

  boolean mustSyncNextBatch() {
    return commitSequence == NEXT_BATCH;
  }

  /// Records a submitted batch that persists the log up to `lastIndex`, with `term` and `vote`.
  void recordSubmitted(long sequence, long lastIndex, long term, long vote) {
    inFlight.addLast(new Batch(sequence, lastIndex, term, vote));
    if (mustSyncNextBatch()) {
      commitSequence = sequence;
    }
  }

  /// Records that every batch up to and including `sequence` is on disk.
  void markPersistedThrough(long sequence) {
    if (sequence >= commitSequence) {
      commitSequence = 0;
    }
    for (Batch oldest = inFlight.peekFirst();
        oldest != null && oldest.sequence <= sequence;
        oldest = inFlight.peekFirst()) {
      persistedIndex = Math.max(persistedIndex, oldest.lastIndex);
      durableTerm = oldest.term;
      durableVote = oldest.vote;
      inFlight.removeFirst();
    }
  }

  /// Records that the log was truncated after `index`. Earlier writes beyond that index do not
  /// count as persisted.
  void truncateAfter(long index) {
    persistedIndex = Math.min(persistedIndex, index);
    for (Batch batch : inFlight) {
      batch.lastIndex = Math.min(batch.lastIndex, index);
    }
  }

  /// Records that a durable snapshot has replaced the log up to `index`.
  void resetToSnapshot(long index) {
    truncateAfter(index);
    persistedIndex = index;
  }
}
