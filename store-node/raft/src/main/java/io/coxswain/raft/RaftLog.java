package io.coxswain.raft;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The Raft log since the last compaction, with its persisted, commit and applied indexes.
///
/// Only the newest entries stay in memory, up to a byte limit. Older ones are read back from disk
/// for lagging followers and for applying ([EvictedReads]).
///
/// Invariant: `base <= applied <= handedOut <= min(commit, persisted)` and `commit, persisted <=
/// last`.
final class RaftLog {
  private final EntryBuffer entries;
  private final EvictedReads reads = new EvictedReads();
  private final long tailBytesMax;
  private final PersistQueue persist;
  private long commit;

  /// The last index delivered for applying (`applying` in etcd's Raft library).
  private long handedOut;

  /// The last index that the state machine has reported as applied.
  private long applied;

  /// The index of the first entry that no [Ready] has passed to the caller for writing yet.
  private long unwritten;

  /// The bytes delivered for applying but not yet reported as applied.
  private long unappliedBytes;

  /// @param tailBytesMax bytes of entries that stay in memory although they are on disk
  RaftLog(Recovered recovered, long tailBytesMax) {
    entries = recovered.log().copy();
    this.tailBytesMax = tailBytesMax;
    persist = new PersistQueue(entries.lastIndex(), recovered.hardState());
    applied = recovered.appliedIndex();
    handedOut = applied;
    commit = applied;
    unwritten = entries.lastIndex() + 1;
    evict();
  }

  PersistQueue persistQueue() {
    return persist;
  }

  long firstIndex() {
    return entries.firstIndex();
  }

  /// The index before the first entry kept; its term is known.
  long baseIndex() {
    return entries.baseIndex();
  }

  long lastIndex() {
    return entries.lastIndex();
  }

  long lastTerm() {
    return entries.termAt(entries.lastIndex());
  }

  long commit() {
    return commit;
  }

  long applied() {
    return applied;
  }

  /// The term of the entry at `index`, or -1 if the index is outside the log.
  long termAt(long index) {
    return entries.termAt(index);
  }

  /// The membership or timing change at `index`, null if the entry there carries something else.
  @Nullable Payload confOrTimingChangeAt(long index) {
    return entries.confOrTimingChangeAt(index);
  }

  int sizeAt(long index) {
    return entries.sizeAt(index);
  }

  boolean matches(long index, long term) {
    return entries.termAt(index) == term;
  }

  /// Whether a log that ends in `(term, index)` is at least as up-to-date as this one (thesis
  /// 3.6.1).
  boolean isUpToDate(long term, long index) {
    return term > lastTerm() || (term == lastTerm() && index >= lastIndex());
  }

  /// The highest index, up to `index`, at which this log may match a log that has `term` at
  /// `index`.
  long findConflictByTerm(long index, long term) {
    long from = Math.min(index, lastIndex());
    return from <= baseIndex() ? from : entries.lastIndexWithTermAtMost(from, term);
  }

  /// Appends a new entry with `payload` to the leader's log.
  Entry append(long term, Payload payload) {
    Entry entry = new Entry(term, lastIndex() + 1, payload);
    entries.add(entry);
    return entry;
  }

  /// Appends the leader's entries on a follower, and truncates conflicting ones. The caller has
  /// checked that the logs match before them, and that all are above the commit index.
  void appendFromLeader(List<Entry> received) {
    for (Entry entry : received) {
      long known = entries.termAt(entry.index());
      if (known == entry.term()) {
        continue;
      }
      if (known >= 0) {
        truncateAfter(entry.index() - 1);
      }
      entries.add(entry);
    }
  }

  /// Returns as many entries from `from` as fit in `bytesMax`, but at least one. If the first was
  /// evicted, it requests a disk read and returns none. A retry after [#onEntriesRead] succeeds.
  List<Entry> slice(long from, long bytesMax) {
    return slice(from, lastIndex(), bytesMax);
  }

  private List<Entry> slice(long from, long to, long bytesMax) {
    if (from > to || entries.isInMemory(from)) {
      return entries.slice(from, to, bytesMax);
    }
    return reads.getOrRequest(from, to, bytesMax);
  }

  EvictedReads evictedReads() {
    return reads;
  }

  /// Receives entries read from disk, starting at `from`. Entries that were overwritten meanwhile
  /// are dropped, and requested again later. An empty result for an applied entry means that the
  /// WAL was truncated past it.
  void onEntriesRead(long from, List<Entry> read) {
    int current = 0;
    while (current < read.size() && matches(from + current, read.get(current).term())) {
      current++;
    }
    reads.complete(from, read.subList(0, current));
    if (read.isEmpty()) {
      compactThrough(from);
    }
  }

  /// Evicts the oldest persisted entries while the memory limit is exceeded.
  void evict() {
    entries.evict(persist.persistedIndex(), tailBytesMax);
  }

  long bytesInMemory() {
    return entries.bytesInMemory();
  }

  /// Whether the entries that are not on disk yet exceed the memory limit. Such entries cannot be
  /// evicted until they are fsynced.
  boolean isFull() {
    return entries.bytesInMemory() > tailBytesMax;
  }

  void commitTo(long index) {
    commit = index;
  }

  /// Bytes of all entries beyond the commit index.
  long uncommittedBytes() {
    long sum = 0;
    for (long index = commit + 1; index <= lastIndex(); index++) {
      sum += entries.sizeAt(index);
    }
    return sum;
  }

  /// Whether entries wait to be written.
  boolean hasUnwrittenEntries() {
    return unwritten <= lastIndex();
  }

  /// Returns the entries to write. Each is returned only once.
  List<Entry> takeUnwrittenEntries() {
    List<Entry> taken = entries.slice(unwritten, lastIndex(), Long.MAX_VALUE);
    unwritten = lastIndex() + 1;
    return taken;
  }

  /// Whether entries are ready to apply. An entry must be on this member's disk first.
  boolean hasEntriesToApply(long unappliedBytesMax) {
    return handedOut < maxAppliableIndex()
        && !persist.isCommitSyncPending()
        && unappliedBytes < unappliedBytesMax
        && !reads.isInFlight(handedOut + 1);
  }

  /// Returns the next entries to apply, each only once. It stops at the byte limit or at an evicted
  /// entry.
  List<Entry> takeCommitted(long unappliedBytesMax) {
    if (!hasEntriesToApply(unappliedBytesMax)) {
      return List.of();
    }
    List<Entry> taken =
        slice(handedOut + 1, maxAppliableIndex(), unappliedBytesMax - unappliedBytes);
    handedOut += taken.size();
    unappliedBytes += Entry.sizeBytesOf(taken);
    return taken;
  }

  /// Records that the state machine has applied the entries up to `index`.
  void appliedTo(long index) {
    Checks.require(index <= handedOut, "only what was handed out can be applied", index);
    while (applied < index) {
      applied++;
      unappliedBytes -= entries.sizeAt(applied);
    }
  }

  /// Drops the entries up to and including `index`, but none beyond the applied index.
  void compactThrough(long index) {
    long through = Math.min(index, applied);
    if (through > baseIndex()) {
      entries.dropThrough(through);
    }
  }

  /// Resets the log after installing a snapshot at `(index, term)`.
  void restore(long index, long term) {
    entries.reset(index, term);
    persist.resetToSnapshot(index);
    commit = index;
    handedOut = index;
    applied = index;
    unwritten = index + 1;
    unappliedBytes = 0;
  }

  /// Describes a violation of the class invariant, or returns empty if it holds.
  Optional<String> findInvariantViolation() {
    boolean ordered =
        baseIndex() <= applied
            && applied <= handedOut
            && handedOut <= maxAppliableIndex()
            && commit <= lastIndex()
            && persist.persistedIndex() <= lastIndex();
    return ordered ? Optional.empty() : Optional.of("the log's indexes are out of order");
  }

  private long maxAppliableIndex() {
    return Math.min(commit, persist.persistedIndex());
  }

  private void truncateAfter(long index) {
    entries.truncateAfter(index);
    persist.truncateAfter(index);
    unwritten = Math.min(unwritten, index + 1);
  }

  @Override
  public String toString() {
    return "log base=%d applied=%d handedOut=%d commit=%d persisted=%d last=%d"
        .formatted(baseIndex(), applied, handedOut, commit, persist.persistedIndex(), lastIndex());
  }
}
