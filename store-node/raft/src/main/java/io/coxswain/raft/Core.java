package io.coxswain.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The Raft state that all roles share: term, vote, log, membership and timing. It also performs
/// the transitions between roles.
///
/// Invariant: `term` never decreases, and `vote` changes at most once per term. Both are persisted
/// with the next [Ready], and messages that depend on them wait for that write.
final class Core {
  /// Jitter is stored as a random fraction in 1/65536ths, so that it scales when the timeouts
  /// change.
  private static final int FRACTION = 1 << 16;

  /// The most times that a candidate's timeout doubles after failed elections. An election can then
  /// succeed with a round trip of up to sixteen election timeouts, and is still retried soon enough
  /// when missing members return.
  private static final int RETRY_DOUBLINGS_MAX = 4;

  /// The number of consecutive lost elections that are retried quickly while a voter is known to be
  /// down.
  private static final int QUICK_ROUNDS_MAX = 3;

  /// After stepping down, a leader does not campaign for this many election timeouts. That leaves
  /// time for the other members' election timers to expire, and for one failed election.
  private static final int ABSTAINED_ELECTIONS = 3;

  /// etcd's upper bound for election timeouts.
  static final long RETRY_NANOS_MAX = 50_000_000_000L;

  final RaftConfig config;
  final RaftLog log;
  final TimingState timing;
  final Outbox outbox = new Outbox();
  private final RandomSource random;
  private final TermGate gate = new TermGate(this);
  private long term;
  private long vote;
  private ConfState conf;
  private Role role;
  private long now;
  private @Nullable SnapshotMeta installing;
  private int failedElections;
  private long abstainUntilNanos;

  /// The members whose process is known to have exited. A member stays here until it is heard from
  /// or removed. The set may hold the leader even if the local membership does not list it.
  private final Set<Long> gone = new HashSet<>();

  private Input.RankLast rankedLast = new Input.RankLast(List.of(), List.of());
  private long ignoredMessages;

  /// See [Input.AllowAppends].
  boolean appendsAllowed = true;

  /// See [RaftNode#lostEntryIndex()].
  long lostIndex;

  Core(RaftConfig config, Recovered recovered, RandomSource random, long nowNanos) {
    this.config = config;
    this.random = random;
    log = new RaftLog(recovered, config.tailBytesMax());
    timing = new TimingState(recovered.timing());
    conf = recovered.conf();
    term = recovered.hardState().term();
    vote = recovered.hardState().vote();
    now = nowNanos;
    abstainUntilNanos = nowNanos;
    role = new Follower(this, MemberId.NONE);
    // Apply all committed membership changes before sending any message. Otherwise two memberships
    // with disjoint quorums could each elect a leader.
    commitTo(recovered.hardState().commit());
  }

  void step(Input input, long nowNanos) {
    now = nowNanos;
    switch (input) {
      case Input.Receive(Message message) -> receive(message);
      case Input.Tick _ -> role.tick();
      case Input.Propose propose -> outbox.addProposalResult(role.propose(propose.payloads()));
      case Input.ProposeConfChange(ConfChange change) ->
          outbox.addProposalResult(role.propose(List.of(new Payload.Membership(change))));
      case Input.ReadIndex(long requestId) -> role.read(requestId);
      case Input.Persisted(long sequence) -> {
        log.persistQueue().markPersistedThrough(sequence);
        role.onPersisted();
      }
      case Input.Applied(long index) -> log.appliedTo(index);
      case Input.Compacted(long index) -> log.compactThrough(index);
      case Input.EntriesRead(long from, List<Entry> entries) -> {
        log.onEntriesRead(from, entries);
        role.onEntriesRead();
      }
      case Input.SnapshotInstalled(SnapshotMeta meta) -> onSnapshotInstalled(meta);
      case Input.SnapshotFailed(SnapshotMeta meta) -> endSnapshotInstall(meta);
      case Input.Campaign _ -> preCampaign();
      case Input.StepDown(long successor) -> stepDown(successor);
      case Input.WidenTimer(long electionNanos) -> timing.setLocalMinElectionTimeout(electionNanos);
      case Input.AwaitQuorum(long nanos) -> timing.setQuorumWait(nanos);
      case Input.AllowAppends(boolean allowed) -> appendsAllowed = allowed;
      case Input.RankLast ranking -> rankedLast = ranking;
      case Input.Hint hint -> {
        trackLiveness(hint);
        role.onHint(hint);
      }
    }
    log.evict();
  }

  private void trackLiveness(Input.Hint hint) {
    switch (hint) {
      case Input.PeerGone(long peer) -> {
        gone.add(peer);
        pruneExitedPeers();
      }
      case Input.Reachable(long peer) -> gone.remove(peer);
      case Input.Unreachable _, Input.SnapshotSent _, Input.TransferLeadership _ -> {}
    }
  }

  /// Whether the peer's process is known to have exited. Elections do not wait for its vote.
  boolean hasPeerExited(long peer) {
    return gone.contains(peer);
  }

  Eligibility eligibilityOf(long peer) {
    if (rankedLast.sick().contains(peer)) {
      return Eligibility.SICK;
    }
    return rankedLast.ineligible().contains(peer) ? Eligibility.INELIGIBLE : Eligibility.ELIGIBLE;
  }

  /// Drops removed members from `gone`. They never send another message, and no election waits for
  /// them.
  private void pruneExitedPeers() {
    gone.removeIf(peer -> !conf.contains(peer) && peer != role.leader());
  }

  /// Marks a peer as alive after a message from it. Do not call this for a message that may have
  /// waited in a queue, because the peer may have exited since.
  void markAlive(long peer) {
    gone.remove(peer);
  }

  void receive(Message message) {
    gate.receive(message);
  }

  long id() {
    return config.id();
  }

  long now() {
    return now;
  }

  long term() {
    return term;
  }

  long vote() {
    return vote;
  }

  ConfState conf() {
    return conf;
  }

  Role role() {
    return role;
  }

  boolean isInstallingSnapshot() {
    return installing != null;
  }

  long ignoredMessages() {
    return ignoredMessages;
  }

  /// Counts a peer message that is ignored because it is invalid or cannot be processed.
  void countIgnoredMessage() {
    ignoredMessages++;
  }

  int randomFraction() {
    return (int) random.nextLongBelow(FRACTION);
  }

  /// Returns `span * fraction / 65536` without overflow.
  static long fractionOf(long span, int fraction) {
    return span / FRACTION * fraction + span % FRACTION * fraction / FRACTION;
  }

  // Role transitions.

  /// Becomes a follower in `newTerm`, which is the current term or a later one. `leader` may be
  /// [MemberId#NONE].
  void becomeFollower(long newTerm, long leader) {
    if (newTerm > term) {
      term = newTerm;
      vote = MemberId.NONE;
    }
    enterRole(new Follower(this, leader));
  }

  /// Starts a pre-vote (thesis 9.6), if this member may campaign.
  void preCampaign() {
    if (!mayCampaign() || role instanceof Leader) {
      return;
    }
    if (conf.voters().size() == 1) {
      campaign(false);
    } else {
      enterRole(new PreCandidate(this));
    }
  }

  /// Starts an election in the next term (thesis 3.4).
  ///
  /// @param isTransfer whether the leader requested it for a leader transfer
  void campaign(boolean isTransfer) {
    term++;
    vote = id();
    enterRole(new Candidate(this, isTransfer));
  }

  private void stepDown(long successor) {
    if (role instanceof Leader && successor != id() && conf.isVoter(successor)) {
      outbox.sendNow(new Message.TimeoutNow(id(), successor, term));
      abstainUntilNanos = now + ABSTAINED_ELECTIONS * timing.electionNanos();
      becomeFollower(term, MemberId.NONE);
    }
  }

  /// Returns the election deadline, postponed if it falls in the period after [Input.StepDown] in
  /// which this member must not campaign.
  long postponeElectionAfterStepDown(long deadlineNanos) {
    boolean early = deadlineNanos != Deadline.NEVER && deadlineNanos - abstainUntilNanos < 0;
    return early ? abstainUntilNanos : deadlineNanos;
  }

  void becomeLeader() {
    enterRole(new Leader(this, candidateTimeoutNanos()));
  }

  /// Whether this member is a voter and is not installing a snapshot.
  boolean mayCampaign() {
    return conf.isVoter(id()) && installing == null;
  }

  void voteFor(long candidate) {
    vote = candidate;
  }

  private void enterRole(Role next) {
    role.onLeave();
    role = next;
    role.start();
  }

  // Election retries.

  /// How long a candidate waits for votes. It starts at the election timeout and doubles on
  /// repeated failures, so that an election eventually succeeds even if the round-trip time exceeds
  /// the timeout.
  long candidateTimeoutNanos() {
    int doublings = Math.clamp(failedElections - 1L, 0, RETRY_DOUBLINGS_MAX);
    long election = timing.electionNanos();
    return Math.min(election << doublings, Math.max(election, RETRY_NANOS_MAX));
  }

  void recordFailedElection() {
    failedElections++;
  }

  /// Whether to retry a lost election quickly. If a voter is known to be down, the election was
  /// presumably lost to a split vote or a stale log, and waiting for that voter's response cannot
  /// help. The quick retries are limited in number, because that presumption may be wrong.
  boolean shouldRetryElectionSoon() {
    return failedElections > 0
        && failedElections <= QUICK_ROUNDS_MAX
        && conf.voters().stream().anyMatch(this::hasPeerExited);
  }

  void resetFailedElections() {
    failedElections = 0;
  }

  // Committing.

  /// Advances the commit index to `limit`, and applies the membership and timing changes up to it.
  void commitTo(long limit) {
    while (log.commit() < limit) {
      commitUntilConfChange(limit);
    }
  }

  /// Advances the commit index towards `limit`, but stops at a membership change, because the
  /// leader must then recompute the quorum.
  void commitUntilConfChange(long limit) {
    long index = log.commit();
    long bytes = 0;
    boolean newTiming = false;
    boolean newMembership = false;
    while (index < limit && !newMembership) {
      bytes += log.sizeAt(++index);
      switch (log.confOrTimingChangeAt(index)) {
        case Payload.Membership(ConfChange change) ->
            newMembership = applyConfChange(change, index);
        case Payload.Retiming retiming -> newTiming |= timing.applyCommitted(retiming.timing());
        case Payload.Empty _, Payload.Command _ -> {}
        case null -> {}
      }
    }
    log.commitTo(index);
    role.onCommitted(bytes);
    if (newMembership) {
      pruneExitedPeers();
      outbox.setConf(conf);
      role.onMembershipChanged();
    }
    if (newTiming) {
      outbox.setTiming(timing.history());
      role.onTimingChanged();
    }
  }

  private boolean applyConfChange(ConfChange change, long index) {
    ConfState next = conf.withChange(change, index);
    boolean changed = !next.equals(conf);
    conf = next;
    return changed;
  }

  // Snapshots.

  /// Asks the caller to install a snapshot. Until that is done, this member neither accepts entries
  /// nor campaigns.
  void requestSnapshotInstall(SnapshotMeta meta) {
    installing = meta;
    outbox.setSnapshotToInstall(meta);
  }

  private void endSnapshotInstall(SnapshotMeta meta) {
    Checks.require(meta.equals(installing), "only the snapshot asked for can be installed", meta);
    installing = null;
  }

  private void onSnapshotInstalled(SnapshotMeta meta) {
    endSnapshotInstall(meta);
    log.restore(meta.index(), meta.term());
    conf = meta.conf();
    pruneExitedPeers();
    outbox.setConf(conf);
    timing.restore(meta.timing());
    outbox.setTiming(meta.timing());
    role.onMembershipChanged();
    role.onSnapshotInstalled(meta.index());
  }
}
