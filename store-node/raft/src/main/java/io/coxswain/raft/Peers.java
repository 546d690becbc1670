package io.coxswain.raft;

import io.coxswain.raft.progress.Progress;
import io.coxswain.raft.quorum.Quorum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The leader's records of all other members. It computes the values that a quorum of voters,
/// including the leader, has reached.
final class Peers {
  private final Core core;
  private final Map<Long, Peer> byId = new TreeMap<>(Long::compareUnsigned);

  Peers(Core core) {
    this.core = core;
  }

  /// Adds and removes peers to match the current membership, and returns the removed ones.
  List<Peer> syncWithMembership() {
    ConfState conf = core.conf();
    List<Peer> removed = new ArrayList<>();
    for (Peer peer : byId.values()) {
      if (!conf.contains(peer.id)) {
        removed.add(peer);
      }
    }
    removed.forEach(peer -> byId.remove(peer.id));
    conf.voters().forEach(this::addIfNew);
    conf.learners().forEach(this::addIfNew);
    return removed;
  }

  private void addIfNew(long id) {
    if (id != core.id()) {
      byId.computeIfAbsent(id, _ -> new Peer(id, newProgress(), core.now()));
    }
  }

  private Progress newProgress() {
    return new Progress(
        core.log.lastIndex() + 1,
        core.config.inflightMessagesMax(),
        core.config.inflightBytesMax());
  }

  Collection<Peer> all() {
    return byId.values();
  }

  @Nullable Peer get(long id) {
    return byId.get(id);
  }

  private Peer voter(long id) {
    Peer peer = byId.get(id);
    if (peer == null) {
      throw new IllegalStateException("voter " + MemberId.format(id) + " has no progress");
    }
    return peer;
  }

  /// The highest index that a quorum has on disk. The leader counts with its own persisted index.
  long quorumMatchIndex() {
    return quorumMatchIndex(core.log.persistQueue().persistedIndex());
  }

  /// The highest index that a quorum has on disk without counting the leader.
  long quorumMatchIndexOfOthers() {
    return quorumMatchIndex(0);
  }

  private long quorumMatchIndex(long own) {
    return Quorum.highestValueReached(
        core.conf().voters(), id -> id == core.id() ? own : voter(id).progress.match());
  }

  /// The newest heartbeat round that a quorum has acknowledged. The leader counts as having
  /// acknowledged `latestRound`.
  long latestRoundAckedByQuorum(long latestRound) {
    return Quorum.highestValueReached(
        core.conf().voters(), id -> id == core.id() ? latestRound : voter(id).ackedRound());
  }

  /// The voters that have answered `round` or a later one.
  List<Peer> votersThatAcked(long round) {
    List<Peer> voters = new ArrayList<>();
    for (Peer peer : byId.values()) {
      if (peer.ackedRound() >= round && core.conf().isVoter(peer.id)) {
        voters.add(peer);
      }
    }
    return voters;
  }

  /// Whether this member and `peer` are a quorum.
  boolean isQuorumWith(Peer peer) {
    return Quorum.highestValueReached(
            core.conf().voters(), id -> id == core.id() || id == peer.id ? 1 : 0)
        == 1;
  }

  /// The time since the leader last heard from a quorum.
  long nanosSinceQuorumContact() {
    return -Quorum.highestValueReached(
        core.conf().voters(), id -> id == core.id() ? 0 : -voter(id).nanosSinceContact(core.now()));
  }

  /// Age of the newest heartbeat that a quorum has answered.
  long quorumContactGapNanos() {
    return -Quorum.highestValueReached(
        core.conf().voters(),
        id -> id == core.id() ? 0 : voter(id).ackedHeartbeatSentNanos() - core.now());
  }

  /// Whether every voter heard from within `windowNanos` has adopted `epoch`.
  boolean activeVotersHaveEpoch(long epoch, long windowNanos) {
    return byId.values().stream()
        .filter(peer -> core.conf().isVoter(peer.id))
        .filter(peer -> peer.isRecentlyActive(core.now(), windowNanos))
        .allMatch(peer -> peer.timingEpoch() >= epoch);
  }

  /// The other voters in the order in which they should campaign, which is that of [SuccessorRank].
  List<Long> successionOrder(long windowNanos) {
    List<Peer> voters = votersThatAcked(0);
    voters.sort(
        Comparator.comparing(peer ->
            new SuccessorRank(
                peer.isRecentlyActive(core.now(), windowNanos),
                core.eligibilityOf(peer.id),
                peer.progress.match())));
    List<Long> ids = new ArrayList<>(voters.size());
    voters.forEach(peer -> ids.add(peer.id));
    return ids;
  }
}
