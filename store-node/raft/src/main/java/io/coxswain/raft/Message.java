package io.coxswain.raft;

import java.util.List;

/// A Raft message, modelled on those of etcd's Raft library. `term` is the sender's term, except in
/// a [PreVote] and a granting [PreVoteReply], where it is the term of the proposed election.
///
/// The records are not validated on creation. The core ignores invalid messages.
public sealed interface Message {
  long from();

  long to();

  long term();

  /// Whether the message shares a queue with log entries, in the network and at the receiver. Such
  /// a message can be delayed, and may arrive after its sender is known to have exited.
  default boolean isBulk() {
    return switch (this) {
      case Append _, AppendReply _, ProposeForward _, InstallSnapshot _ -> true;
      case PreVote _,
          PreVoteReply _,
          Vote _,
          VoteReply _,
          Heartbeat _,
          HeartbeatReply _,
          TimeoutNow _,
          ReadRequest _,
          ReadReply _ ->
          false;
    };
  }

  /// Asks whether the receiver would grant a vote. The term is not incremented first, so a member
  /// that cannot win does not disrupt the cluster (thesis 9.6).
  ///
  /// @param lastIndex last index of the candidate's log
  /// @param lastTerm term of that entry
  record PreVote(long from, long to, long term, long lastIndex, long lastTerm) implements Message {}

  record PreVoteReply(long from, long to, long term, boolean granted) implements Message {}

  /// Requests a vote in this term (thesis 3.4).
  ///
  /// @param retryNanos the candidate's timeout. A member that grants its vote waits at least as
  ///     long, so an election can succeed even if the round-trip time exceeds the election timeout.
  /// @param sanctioned whether this is a leader transfer, in which a voter responds even if it has
  ///     just heard from the leader
  record Vote(
      long from,
      long to,
      long term,
      long lastIndex,
      long lastTerm,
      long retryNanos,
      boolean sanctioned)
      implements Message {}

  record VoteReply(long from, long to, long term, boolean granted) implements Message {}

  /// Carries the entries that follow `(prevTerm, prevIndex)` in the leader's log. An empty append
  /// probes the follower's log or announces `commit`.
  ///
  /// @param commitOnly whether the append only announces `commit`, in which case a follower that
  ///     accepts it need not respond
  record Append(
      long from,
      long to,
      long term,
      long prevIndex,
      long prevTerm,
      List<Entry> entries,
      long commit,
      boolean commitOnly)
      implements Message {
    public Append {
      entries = List.copyOf(entries);
    }

    /// Creates an append that requires a response from the follower.
    public Append(
        long from,
        long to,
        long term,
        long prevIndex,
        long prevTerm,
        List<Entry> entries,
        long commit) {
      this(from, to, term, prevIndex, prevTerm, entries, commit, false);
    }
  }

  /// The response to an [Append], or to an [InstallSnapshot] after installation.
  ///
  /// @param index if accepted, the index up to which the log is durable and matches the leader's;
  ///     if rejected, the `prevIndex` that did not match
  /// @param rejected whether the entry at `prevIndex` is missing or has another term
  /// @param hintIndex if rejected, the highest index at which the logs may match
  /// @param hintTerm if rejected, the term of the follower's entry at `hintIndex`
  record AppendReply(
      long from, long to, long term, long index, boolean rejected, long hintIndex, long hintTerm)
      implements Message {
    /// Creates a response that says the follower's log is durable and matches the leader's up to
    /// `index`.
    public static AppendReply accepted(long from, long to, long term, long index) {
      return new AppendReply(from, to, term, index, false, 0, 0);
    }

    /// Creates a rejection: the logs do not match at `index`. They may match at `hintIndex`, where
    /// the follower's entry has `hintTerm`.
    public static AppendReply rejected(
        long from, long to, long term, long index, long hintIndex, long hintTerm) {
      return new AppendReply(from, to, term, index, true, hintIndex, hintTerm);
    }
  }

  /// The leader's heartbeat. It never waits for appends or for a disk.
  ///
  /// @param commit the commit index, capped at the receiver's match index
  /// @param round the sequence number within this term, which the reply echoes
  /// @param timing the leader's effective timing; the receiver uses at least this election timeout
  /// @param rank the receiver's position in the next election, with 0 for the most up-to-date log
  record Heartbeat(long from, long to, long term, long commit, long round, Timing timing, int rank)
      implements Message {}

  /// The response to a heartbeat. It never waits for a disk.
  ///
  /// @param round the round of that heartbeat
  /// @param timingEpoch the newest timing epoch that the follower has adopted
  record HeartbeatReply(long from, long to, long term, long round, long timingEpoch)
      implements Message {}

  /// Asks a follower to install a snapshot whose data has already been transferred separately.
  record InstallSnapshot(long from, long to, long term, SnapshotMeta meta) implements Message {}

  /// Tells a follower to campaign at once, for a leader transfer (thesis 3.10).
  record TimeoutNow(long from, long to, long term) implements Message {}

  /// A follower's ReadIndex request to the leader.
  record ReadRequest(long from, long to, long term, long requestId) implements Message {}

  record ReadReply(long from, long to, long term, long requestId, long index) implements Message {}

  /// Proposals that a follower forwards. Only the leader of exactly this term accepts them, and
  /// they are never forwarded again. So a proposal that is not in the next leader's log can never
  /// be appended later, and is safe to propose again.
  record ProposeForward(long from, long to, long term, List<Payload> payloads) implements Message {
    public ProposeForward {
      payloads = List.copyOf(payloads);
    }
  }
}
