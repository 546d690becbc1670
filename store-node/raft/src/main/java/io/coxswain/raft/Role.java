package io.coxswain.raft;

import java.util.List;

/// The behaviour of a member in one Raft role. Each role holds the state that only it needs, and
/// that state is dropped when the member leaves the role.
sealed interface Role permits Follower, Candidacy, Leader {
  RoleKind kind();

  /// The leader this role knows, [MemberId#NONE] if none.
  long leader();

  /// Called after the member has entered this role.
  default void start() {}

  /// The time at which to call [#tick()].
  long deadlineNanos();

  /// Handles expired timers.
  void tick();

  /// Handles a message of this term (or a granted pre-vote for the next).
  void receive(Message message);

  ProposalResult propose(List<Payload> payloads);

  void read(long requestId);

  /// Whether a leader is considered alive. If so, this member grants no votes for a later term,
  /// except in a leader transfer (leader stickiness; thesis 6.2, 4.2.3).
  boolean hasLiveLeader();

  /// Defers a pre-vote that arrived while the leader is considered alive, in case the leader is
  /// down.
  default void deferPreVote(Message.PreVote request) {}

  /// Called after this member has granted a pre-vote, so another member is about to campaign.
  default void onPreVoteGranted(Message.PreVote request) {}

  /// Called after this member has voted for a candidate whose timeout is `retryNanos`.
  default void onVoteGranted(long retryNanos) {}

  /// Called when a batch has been persisted.
  default void onPersisted() {}

  /// Called when evicted entries have been read back from disk. They stay available only until the
  /// next [Ready].
  default void onEntriesRead() {}

  /// Called when the commit index advances, with the size of the newly committed entries.
  default void onCommitted(long bytes) {}

  /// Called when a membership change takes effect.
  default void onMembershipChanged() {}

  /// Called when a timing change takes effect.
  default void onTimingChanged() {}

  /// Handles a snapshot from the leader of an earlier term. The snapshot is valid because it holds
  /// only committed state. If it were rejected, a follower could never catch up while snapshot
  /// transfers take longer than a term lasts.
  default void onSnapshotFromOldTerm(Message.InstallSnapshot offer) {}

  /// Called when a snapshot at `index` has replaced the log and the state.
  default void onSnapshotInstalled(long index) {}

  /// Handles a link event, or a request that only some roles support.
  default void onHint(Input.Hint hint) {}

  /// Brings this member's own campaign forward if there is no live leader. Called when a candidate
  /// with a staler log has asked for its vote.
  default void campaignSooner() {}

  /// Whether [#flush()] has something to send.
  default boolean wantsFlush() {
    return false;
  }

  /// Sends the messages that were batched since the last [Ready].
  default void flush() {}

  /// Called before the member leaves this role, which must drop its pending reads.
  default void onLeave() {}
}
