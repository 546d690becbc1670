package io.coxswain.server.statemachine.membership;

import io.coxswain.api.error.WireError;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.RoleKind;
import io.coxswain.raft.quorum.Quorum;
import io.coxswain.server.statemachine.contract.Membership.Change;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Decides whether the leader may propose a membership change, based on the leader's own view. It
/// has no side effects.
///
/// As in etcd, a voter is healthy if it is the leader or has been connected to the leader for
/// [#HEALTHY_SECONDS] without interruption. A member with a full disk is not healthy, and is not
/// promoted. The strict checks are etcd's (`mayAddMember`,
/// `mayRemoveMember` and `mayPromote` in `server/etcdserver/server.go`). In addition, a removal or
/// promotion must leave a healthy quorum of the new configuration, and a removal must not leave only tie-breakers.
public final class ReconfigCheck {
  /// How long a member must have been connected to count as healthy (etcd's `HealthInterval`).
  public static final int HEALTHY_SECONDS = 5;

  /// A learner may be promoted when it holds this share of the leader's log (etcd's `readyPercent`).
  private static final double LEARNER_READY_SHARE = 0.9;

  private final RaftStatus status;
  private final MemberList members;
  private final Set<Long> longConnected;
  private final Set<Long> full;
  private final boolean strict;

  /// @param status the Raft status of this member, which should be the leader
  /// @param members the locally applied member list
  /// @param longConnected the members that have been connected for at least [#HEALTHY_SECONDS]
  /// @param full the members whose disks are full
  /// @param strict `--strict-reconfig-check`
  public ReconfigCheck(
      RaftStatus status,
      MemberList members,
      Set<Long> longConnected,
      Set<Long> full,
      boolean strict) {
    this.status = status;
    this.members = members;
    this.longConnected = Set.copyOf(longConnected);
    this.full = Set.copyOf(full);
    this.strict = strict;
  }

  /// The result of the check: the change to propose, or the reason to reject it.
  public sealed interface Verdict {
    record Allowed(ConfChange change) implements Verdict {}

    record Denied(WireError error) implements Verdict {}

    /// The membership index that the caller expected is not the current one.
    record Outdated(long membershipIndex) implements Verdict {}
  }

  /// Identifies the call that waits for the change.
  ///
  /// @param wallSeconds the current Unix time, from which a new member's ID is derived
  public record Proposer(long memberId, long requestId, long wallSeconds) {}

  public Verdict check(Change change, OptionalLong expectedIndex, Proposer proposer) {
    if (status.role() != RoleKind.LEADER) {
      return new Verdict.Denied(status.leader() == 0 ? WireError.NO_LEADER : WireError.NOT_LEADER);
    }
    if (members.index() != status.conf().index()) {
      // The member list is stale, because a committed change has not been applied here yet.
      return new Verdict.Denied(WireError.UNHEALTHY);
    }
    if (expectedIndex.isPresent() && expectedIndex.getAsLong() != members.index()) {
      return new Verdict.Outdated(members.index());
    }
    return switch (change) {
      case Change.Add(List<String> peerUrls, boolean learner) ->
          checkAdd(peerUrls, learner, proposer);
      case Change.Promote(long id) -> checkPromote(id, proposer);
      case Change.Remove(long id) -> checkRemove(id, proposer);
      case Change.UpdatePeerUrls(long id, List<String> peerUrls) ->
          checkUpdate(id, peerUrls, proposer);
    };
  }

  private Verdict checkAdd(List<String> peerUrls, boolean learner, Proposer proposer) {
    if (isPeerUrlTaken(peerUrls, 0)) {
      return new Verdict.Denied(WireError.PEER_URL_EXIST);
    }
    long id =
        MemberIds.ofAddedMember(
            peerUrls.stream().map(URI::create).toList(), proposer.wallSeconds());
    if (members.contains(id) || members.isRemoved(id)) {
      return new Verdict.Denied(WireError.MEMBER_EXIST);
    }
    if (strict && !learner && !hasStartedQuorum(voters(), 1)) {
      return new Verdict.Denied(WireError.MEMBER_NOT_ENOUGH_STARTED);
    }
    // The new member counts as unhealthy until it has joined. A single voter is exempt, or its
    // cluster could never grow.
    int voters = voters().size();
    if (strict && voters > 1 && healthyVoterCount() < Quorum.sizeFor(voters + 1)) {
      return new Verdict.Denied(WireError.UNHEALTHY);
    }
    return new Verdict.Allowed(
        new ConfChange(
            learner ? ConfChange.Kind.ADD_LEARNER : ConfChange.Kind.ADD_VOTER,
            id,
            new ConfigChangeContext(
                    id, peerUrls, learner, "", false, proposer.memberId(), proposer.requestId())
                .encode()));
  }

  private Verdict checkPromote(long id, Proposer proposer) {
    Optional<Member> member = find(id);
    if (member.isEmpty()) {
      return new Verdict.Denied(WireError.MEMBER_NOT_FOUND);
    }
    if (!member.get().learner()) {
      return new Verdict.Denied(WireError.MEMBER_NOT_LEARNER);
    }
    RaftStatus.PeerProgress progress = status.progress().get(id);
    if (progress == null
        || full.contains(id)
        || progress.match() < LEARNER_READY_SHARE * status.lastIndex()) {
      return new Verdict.Denied(WireError.LEARNER_NOT_READY);
    }
    int voters = voters().size();
    if (strict && !hasStartedQuorum(voters(), 1, 1)) {
      return new Verdict.Denied(WireError.MEMBER_NOT_ENOUGH_STARTED);
    }
    if (strict && voters > 1 && healthyVoterCount() < Quorum.sizeFor(voters + 1)) {
      return new Verdict.Denied(WireError.UNHEALTHY);
    }
    return new Verdict.Allowed(
        new ConfChange(
            ConfChange.Kind.ADD_VOTER,
            id,
            new ConfigChangeContext(
                    id, List.of(), false, "", true, proposer.memberId(), proposer.requestId())
                .encode()));
  }

  private Verdict checkRemove(long id, Proposer proposer) {
    Optional<Member> member = find(id);
    if (member.isEmpty()) {
      return new Verdict.Denied(WireError.MEMBER_NOT_FOUND);
    }
    if (!member.get().learner()) {
      List<Member> others = voters().stream().filter(voter -> voter.id() != id).toList();
      if (others.isEmpty() || (strict && !hasStartedQuorum(others, 0))) {
        return new Verdict.Denied(WireError.MEMBER_NOT_ENOUGH_STARTED);
      }
      if (strict && isLastToServeClients(member.get(), others)) {
        return new Verdict.Denied(WireError.MEMBER_NOT_ENOUGH_STARTED);
      }
      int healthyAfter = healthyVoterCount() - (isHealthy(id) ? 1 : 0);
      if (strict && healthyAfter < Quorum.sizeFor(others.size())) {
        return new Verdict.Denied(WireError.UNHEALTHY);
      }
    }
    return new Verdict.Allowed(
        new ConfChange(
            ConfChange.Kind.REMOVE,
            id,
            new ConfigChangeContext(
                    id, List.of(), false, "", false, proposer.memberId(), proposer.requestId())
                .encode()));
  }

  /// Whether the voter is the last one that serves clients: it is healthy, and all other voters are
  /// tie-breakers. An unhealthy voter does not count, because it serves no clients and must be
  /// removed before it can be replaced.
  private boolean isLastToServeClients(Member voter, List<Member> others) {
    return !voter.isTieBreaker()
        && isHealthy(voter.id())
        && others.stream().allMatch(Member::isTieBreaker);
  }

  private Verdict checkUpdate(long id, List<String> peerUrls, Proposer proposer) {
    if (find(id).isEmpty()) {
      return new Verdict.Denied(WireError.MEMBER_NOT_FOUND);
    }
    if (isPeerUrlTaken(peerUrls, id)) {
      return new Verdict.Denied(WireError.PEER_URL_EXIST);
    }
    return new Verdict.Allowed(
        new ConfChange(
            ConfChange.Kind.UPDATE,
            id,
            new ConfigChangeContext(
                    id, peerUrls, false, "", false, proposer.memberId(), proposer.requestId())
                .encode()));
  }

  /// Whether a quorum of the voters after the change has started. A member counts as started once
  /// it has published its name. Going from one voter to two is always allowed, or a single-member
  /// cluster could never grow.
  private static boolean hasStartedQuorum(List<Member> voters, int joining, int joiningStarted) {
    long started =
        joiningStarted + voters.stream().filter(voter -> !voter.name().isEmpty()).count();
    int after = voters.size() + joining;
    return (started == 1 && after == 2) || started >= Quorum.sizeFor(after);
  }

  private static boolean hasStartedQuorum(List<Member> voters, int joining) {
    return hasStartedQuorum(voters, joining, 0);
  }

  private int healthyVoterCount() {
    return (int) voters().stream().filter(voter -> isHealthy(voter.id())).count();
  }

  private boolean isHealthy(long id) {
    RaftStatus.PeerProgress progress = status.progress().get(id);
    boolean active = progress != null && progress.recentlyActive() && longConnected.contains(id);
    return (id == status.id() || active) && !full.contains(id);
  }

  private boolean isPeerUrlTaken(List<String> peerUrls, long self) {
    return members.members().stream()
        .filter(member -> member.id() != self)
        .anyMatch(member -> member.peerUrls().stream().anyMatch(peerUrls::contains));
  }

  private Optional<Member> find(long id) {
    return members.members().stream().filter(member -> member.id() == id).findFirst();
  }

  private List<Member> voters() {
    return members.members().stream().filter(member -> !member.learner()).toList();
  }
}
