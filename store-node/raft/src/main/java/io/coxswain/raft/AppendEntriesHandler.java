package io.coxswain.raft;

/// The follower's side of log replication. It handles appends and snapshots, and reports how far
/// its log matches the leader's.
final class AppendEntriesHandler {
  private final Core core;

  AppendEntriesHandler(Core core) {
    this.core = core;
  }

  /// Appends the entries if the log matches at the preceding index (thesis 3.5).
  void append(Message.Append append) {
    if (core.isInstallingSnapshot() || !core.appendsAllowed) {
      return;
    }
    if (!isWellFormed(append)) {
      core.countIgnoredMessage();
      return;
    }
    RaftLog log = core.log;
    if (append.prevIndex() < log.commit()) {
      // This append is stale. Acknowledge the commit index, because committed entries match every
      // leader's log.
      acknowledge(append.from(), log.commit());
    } else if (log.isFull() && !append.entries().isEmpty()) {
      // The disk cannot keep up. The leader will probe and resend the entries.
      core.countIgnoredMessage();
    } else if (log.matches(append.prevIndex(), append.prevTerm())) {
      log.appendFromLeader(append.entries());
      long lastSent = append.prevIndex() + append.entries().size();
      core.commitTo(Math.min(append.commit(), lastSent));
      if (!append.commitOnly()) {
        acknowledge(append.from(), lastSent);
      }
    } else {
      reject(append);
    }
  }

  /// Whether the indexes are consecutive, and the terms neither decrease nor exceed the leader's.
  private static boolean isWellFormed(Message.Append append) {
    long index = append.prevIndex();
    long term = append.prevTerm();
    boolean wellFormed = index >= 0 && term >= 0;
    for (Entry entry : append.entries()) {
      index++;
      wellFormed &= entry.index() == index && entry.term() >= term;
      term = entry.term();
    }
    return wellFormed && term <= append.term();
  }

  /// Rejects an append with a hint for the next probe. Entries with a term above `prevTerm` cannot
  /// match, so the hint skips whole terms (the optimization at the end of thesis 3.5).
  private void reject(Message.Append append) {
    long hint = core.log.findConflictByTerm(append.prevIndex(), append.prevTerm());
    core.outbox.sendNow(
        Message.AppendReply.rejected(
            core.id(),
            append.from(),
            core.term(),
            append.prevIndex(),
            hint,
            Math.max(core.log.termAt(hint), 0)));
  }

  /// Acknowledges the entries up to `index` once they and the term are on disk.
  void acknowledge(long leader, long index) {
    Message reply = Message.AppendReply.accepted(core.id(), leader, core.term(), index);
    PersistQueue persist = core.log.persistQueue();
    if (persist.persistedIndex() >= index && persist.isTermDurable(core.term())) {
      core.outbox.sendNow(reply);
    } else {
      core.outbox.sendAfterPersist(reply);
    }
  }

  /// Advances the commit index from a heartbeat. The leader sends only an index that this member
  /// has acknowledged.
  void commit(long index) {
    if (core.isInstallingSnapshot()) {
      return;
    }
    if (index > core.log.lastIndex()) {
      // The disk has lost entries that this member acknowledged. Do not advance the commit index
      // past the end of the log. Record the loss, and let the caller decide whether to stop.
      core.lostIndex = index;
      core.countIgnoredMessage();
      return;
    }
    core.commitTo(index);
  }

  /// Handles a snapshot whose data has arrived. It is installed only if the log does not already
  /// cover it.
  void handleSnapshot(Message.InstallSnapshot offer) {
    SnapshotMeta meta = offer.meta();
    if (core.isInstallingSnapshot()) {
      return;
    }
    if (meta.term() > offer.term()) {
      // A leader cannot have entries from a term later than its own.
      core.countIgnoredMessage();
      return;
    }
    if (meta.index() <= core.log.commit()) {
      acknowledge(offer.from(), core.log.commit());
    } else if (core.log.matches(meta.index(), meta.term())) {
      core.commitTo(meta.index());
      acknowledge(offer.from(), meta.index());
    } else {
      core.requestSnapshotInstall(meta);
    }
  }
}
