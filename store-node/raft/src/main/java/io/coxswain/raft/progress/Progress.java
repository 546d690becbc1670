package io.coxswain.raft.progress;

/// A leader's view of one follower's log, and of what it may send next (etcd's `tracker.Progress`).
///
/// ```
/// PROBE --accepted--> REPLICATE --rejected, unreachable--> PROBE
///   any --needs entries that were compacted--> SNAPSHOT --sent or failed--> PROBE
///                                              SNAPSHOT --accepted at or past it--> REPLICATE
/// ```
public final class Progress {
  private final Inflights inflights;

  /// The highest index up to which the follower's log is known to be on disk and to match the
  /// leader's. It never decreases.
  private long match;

  /// The next index to send, which is always greater than `match`. In REPLICATE, it advances when
  /// entries are sent, before they are acknowledged.
  private long next;

  private ProgressState state = ProgressState.PROBE;

  /// In PROBE: whether a probe is in flight. No other is sent until an append or heartbeat response
  /// arrives.
  private boolean probeSent;

  /// In SNAPSHOT: the minimum index of the snapshot being sent. Otherwise 0.
  private long pendingSnapshot;

  /// The highest commit index sent in an append since probing last began. It avoids redundant
  /// announcements.
  private long sentCommit;

  public Progress(long next, int inflightMessagesMax, long inflightBytesMax) {
    this.next = next;
    this.inflights = new Inflights(inflightMessagesMax, inflightBytesMax);
  }

  public long match() {
    return match;
  }

  public long next() {
    return next;
  }

  public ProgressState state() {
    return state;
  }

  public long pendingSnapshot() {
    return pendingSnapshot;
  }

  public int inflightMessages() {
    return inflights.messages();
  }

  public long inflightBytes() {
    return inflights.bytes();
  }

  /// Whether an append with entries may go out now.
  public boolean maySend() {
    return switch (state) {
      case PROBE -> !probeSent;
      case REPLICATE -> !inflights.isFull();
      case SNAPSHOT -> false;
    };
  }

  /// Whether the follower has yet to be sent this commit index.
  public boolean needsCommitUpdate(long commit) {
    return state == ProgressState.REPLICATE && sentCommit < commit;
  }

  /// Whether an append has carried a commit index of at least `index`.
  public boolean wasSentCommit(long index) {
    return sentCommit >= index;
  }

  /// Records an append of `count` entries starting at `next`, with its size and commit index.
  public void onSent(int count, long bytes, long commit) {
    sentCommit = Math.max(sentCommit, commit);
    if (state == ProgressState.PROBE) {
      probeSent = true;
    } else if (state == ProgressState.REPLICATE && count > 0) {
      next += count;
      inflights.add(next - 1, bytes);
    }
  }

  /// Records that the follower has persisted the log up to `index`. Returns whether `match`
  /// advanced.
  ///
  /// @param firstIndex the first index of the leader's log. A follower leaves SNAPSHOT as soon as
  ///     it can continue from there, whichever snapshot it installed.
  public boolean onAccepted(long index, long firstIndex) {
    boolean advanced = index > match;
    match = Math.max(match, index);
    next = Math.max(next, match + 1);
    switch (state) {
      case PROBE -> {
        if (index == match) {
          transitionTo(ProgressState.REPLICATE);
        }
      }
      case REPLICATE -> inflights.freeThrough(index);
      case SNAPSHOT -> {
        if (match + 1 >= firstIndex) {
          transitionTo(ProgressState.REPLICATE);
        }
      }
    }
    return advanced;
  }

  /// Records that the logs do not match at `rejectedIndex`, but may match at `hintIndex`. A stale rejection
  /// is ignored.
  public void onRejected(long rejectedIndex, long hintIndex) {
    switch (state) {
      case REPLICATE -> {
        if (rejectedIndex > match) {
          becomeProbe();
        }
      }
      case PROBE -> {
        if (rejectedIndex == next - 1) {
          next = Math.max(Math.min(rejectedIndex, hintIndex + 1), match + 1);
          probeSent = false;
        }
      }
      case SNAPSHOT -> {}
    }
  }

  /// Switches to PROBE, because it is unknown which entries after `match` have arrived.
  public void becomeProbe() {
    next = Math.max(match, pendingSnapshot) + 1;
    transitionTo(ProgressState.PROBE);
  }

  /// Switches to SNAPSHOT, because the follower needs a snapshot at `minimumIndex` or later.
  public void becomeSnapshot(long minimumIndex) {
    transitionTo(ProgressState.SNAPSHOT);
    pendingSnapshot = minimumIndex;
  }

  /// Switches to PROBE when a snapshot transfer ends, to find out which index the follower has.
  public void onSnapshotSent(boolean ok) {
    if (state != ProgressState.SNAPSHOT) {
      return;
    }
    if (!ok) {
      pendingSnapshot = 0;
    }
    becomeProbe();
    probeSent = true;
  }

  /// Allows another probe to be sent, because the previous one may have been lost.
  public void allowProbe() {
    probeSent = false;
  }

  private void transitionTo(ProgressState newState) {
    state = newState;
    probeSent = false;
    pendingSnapshot = 0;
    inflights.clear();
    if (newState == ProgressState.REPLICATE) {
      // Keep sentCommit: the follower has received that commit index in the append it accepted.
      next = match + 1;
    } else {
      sentCommit = 0;
    }
  }
}
