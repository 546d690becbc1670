package io.coxswain.raft;

/// Settings that are fixed while a member runs. The timeouts are not here, because they are
/// replicated and can change at any time.
///
/// For the byte limits, an entry's size is its payload plus 24 bytes of overhead.
///
/// @param id this member's ID
/// @param appendBytesMax the most entry bytes in one append; a larger entry is sent alone
/// @param inflightMessagesMax the most unacknowledged non-empty appends to one member
/// @param inflightBytesMax the most unacknowledged entry bytes to one member; the last append may
///     exceed it
/// @param uncommittedBytesMax the most uncommitted bytes before a leader rejects proposals
/// @param unappliedBytesMax the most bytes delivered for applying but not yet applied; one entry
///     may exceed it
/// @param tailBytesMax the most entry bytes in memory; older entries are read back from disk.
///     Entries that are not on disk yet cannot be evicted, so if they exceed this limit, no more
///     are accepted.
/// @param pendingReadsMax the most pending linearizable reads; further ones are dropped
/// @param learnersMax the most learners in the cluster
public record RaftConfig(
    long id,
    int appendBytesMax,
    int inflightMessagesMax,
    long inflightBytesMax,
    long uncommittedBytesMax,
    long unappliedBytesMax,
    long tailBytesMax,
    int pendingReadsMax,
    int learnersMax) {
  public RaftConfig {
    MemberId.requireValid("id", id);
    Checks.require(appendBytesMax > 0, "appendBytesMax must be > 0", appendBytesMax);
    Checks.require(inflightMessagesMax > 0, "inflightMessagesMax must be > 0", inflightMessagesMax);
    Checks.require(
        inflightBytesMax >= appendBytesMax,
        "inflightBytesMax must hold at least one append",
        inflightBytesMax);
    Checks.require(uncommittedBytesMax > 0, "uncommittedBytesMax must be > 0", uncommittedBytesMax);
    Checks.require(unappliedBytesMax > 0, "unappliedBytesMax must be > 0", unappliedBytesMax);
    Checks.require(tailBytesMax > 0, "tailBytesMax must be > 0", tailBytesMax);
    Checks.require(pendingReadsMax > 0, "pendingReadsMax must be > 0", pendingReadsMax);
    Checks.requireNonNegative("learnersMax", learnersMax);
  }

  /// Bounds that suit requests of up to 1.5 MiB, and one learner as in etcd.
  public static RaftConfig of(long id) {
    return forMemoryBudget(id, 128L << 20, 1);
  }

  /// Derives the limits from a memory budget of `bytes`. Half is for the log's tail, and a quarter
  /// for entries being applied. An eighth is for the entries in flight to each follower, most of
  /// which are also in the tail. Appends are up to 1 MiB, as in etcd, if that fits.
  public static RaftConfig forMemoryBudget(long id, long bytes, int learnersMax) {
    long inflightBytes = Math.max(1, bytes / 8);
    return new RaftConfig(
        id,
        (int) Math.min(1 << 20, inflightBytes),
        256,
        inflightBytes,
        256L << 20,
        Math.max(1, bytes / 4),
        Math.max(1, bytes / 2),
        16_384,
        learnersMax);
  }
}
