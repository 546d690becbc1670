package io.coxswain.operator.multisite;

import io.coxswain.api.site.Coordination;
import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.operator.model.ModelTuning;
import io.coxswain.operator.model.ModelUsers;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.MembershipChange;
import io.coxswain.operator.storeclient.SiteRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One cluster ID: its members, leader and replicated state. A change commits at once or not at all.
final class RaftGroup {
  /// For so long, the leader takes a silent member for healthy, and does not notice that it has lost its quorum.
  static final int HEALTH_LAG_SECONDS = 3;

  final MemberId id;
  final List<StoreMember> members = new ArrayList<>();
  final List<MemberId> corruptAlarms = new ArrayList<>();
  final ModelUsers users = new ModelUsers();
  Optional<StoreMember> leader = Optional.empty();
  long term = 1;
  CoordinationRecord record = CoordinationRecord.getDefaultInstance();
  final ModelTuning tuning = new ModelTuning();
  private final SiteWorld world;
  private long index = 1;

  RaftGroup(SiteWorld world) {
    this.world = world;
    this.id = new MemberId(world.nextId());
  }

  StoreMember add(ModelSite home, String url) {
    StoreMember member = new StoreMember(this, home, url);
    members.add(member);
    return member;
  }

  Optional<StoreMember> at(String url) {
    return members.stream().filter(member -> member.url.equals(url)).findFirst();
  }

  List<StoreMember> voters() {
    return members.stream().filter(member -> !member.learner).toList();
  }

  List<String> voterNames() {
    return voters().stream().map(member -> member.name).sorted().toList();
  }

  Coordination coordination() {
    return SiteRecord.of(record, id).content();
  }

  boolean hasQuorum() {
    return leader.filter(this::reachesQuorum).isPresent();
  }

  private boolean reachesQuorum(StoreMember member) {
    List<StoreMember> voters = voters();
    return voters.stream().filter(member::isLinkedTo).count() > voters.size() / 2;
  }

  void tick() {
    for (StoreMember member : members) {
      member.reaches =
          members.stream()
              .filter(peer ->
                  member
                      .pod
                      .flatMap(pod -> world.network.dial(pod, peer.url))
                      .equals(Optional.of(peer)))
              .toList();
    }
    if (!hasQuorum() && leader.filter(old -> old.pod.isPresent() && old.seemsActive()).isEmpty()) {
      List<StoreMember> candidates = voters().stream().filter(this::reachesQuorum).toList();
      leader = Optional.empty();
      if (!candidates.isEmpty()) {
        elect(candidates.get(world.random.nextInt(candidates.size())));
      }
    }
    replicate();
  }

  void elect(StoreMember member) {
    leader = Optional.of(member);
    term++;
    members.forEach(peer -> peer.heardAt = 0);
    world.note(member.pod.orElseThrow().name + " leads");
    replicate();
  }

  private void replicate() {
    List<StoreMember> following = members.stream().filter(StoreMember::hasLeader).toList();
    for (StoreMember member : following) {
      member.heardAt = world.now;
      member.name = member.pod.orElseThrow().name;
      member.site = member.pod.orElseThrow().siteFlags();
    }
    var list =
        new MemberReport.Membership(
            index, members.stream().map(StoreMember::listed).toList(), false);
    SiteRecord current = SiteRecord.of(record, id);
    for (StoreMember member : following) {
      member.appliedList = list;
      member.appliedRecord = current;
    }
  }

  MemberCallResult<Long> update(SiteRecord changed) {
    if (changed.version() != record.getVersion()) {
      world.reached.add(RarePath.LOST_RACE_FOR_THE_RECORD);
      return new MemberCallResult.Refused<>(
          MemberCallResult.Refusal.STALE, "the record has changed");
    }
    if (changed.content().getTurn().getContended()) {
      world.reached.add(RarePath.CONTENDED_TURN);
    }
    record =
        CoordinationRecord.newBuilder()
            .setVersion(changed.version() + 1)
            .setContent(changed.content().toByteString())
            .build();
    replicate();
    return new MemberCallResult.Answered<>(record.getVersion());
  }

  MemberCallResult<MemberId> transfer(MemberId to) {
    Optional<StoreMember> target =
        voters().stream()
            .filter(voter -> voter.id.equals(to) && voter.hasLeader() && reachesQuorum(voter))
            .findFirst();
    if (target.isEmpty()) {
      return new MemberCallResult.Refused<>(MemberCallResult.Refusal.NOT_NOW, "it cannot lead");
    }
    if (target.get().home != leader.orElseThrow().home) {
      world.reached.add(RarePath.LEADER_MOVED_TO_ANOTHER_SITE);
    }
    elect(target.get());
    return new MemberCallResult.Answered<>(to);
  }

  MemberCallResult<MemberReport.Membership> change(
      ModelSite by, long expectedIndex, MembershipChange change) {
    if (expectedIndex != index) {
      return new MemberCallResult.Refused<>(
          MemberCallResult.Refusal.STALE, "the member list has changed");
    }
    if (!accepts(change)) {
      return new MemberCallResult.Refused<>(
          MemberCallResult.Refusal.NOT_NOW, "the change is not safe");
    }
    switch (change) {
      case MembershipChange.AddLearner(String url) -> add(by, url).learner = true;
      case MembershipChange.Promote(MemberId member) -> member(member).learner = false;
      case MembershipChange.ChangePeerUrl(MemberId member, String url) -> member(member).url = url;
      case MembershipChange.Remove(MemberId member) -> remove(by, member(member));
    }
    index++;
    replicate();
    return new MemberCallResult.Answered<>(leader.orElseThrow().appliedList);
  }

  private boolean accepts(MembershipChange change) {
    return switch (change) {
      case MembershipChange.AddLearner(String url) -> voters().equals(members) && at(url).isEmpty();
      case MembershipChange.Promote(MemberId member) -> member(member).seemsActive();
      case MembershipChange.ChangePeerUrl(MemberId _, String url) -> at(url).isEmpty();
      case MembershipChange.Remove(MemberId member) -> {
        List<StoreMember> others =
            voters().stream().filter(voter -> !voter.id.equals(member)).toList();
        yield !member(member).leads()
            && others.stream().filter(StoreMember::seemsActive).count() > others.size() / 2;
      }
    };
  }

  private void remove(ModelSite by, StoreMember member) {
    world.invariants.checkRemoval(by, member);
    members.remove(member);
    if (members.stream().noneMatch(other -> other.home == member.home)) {
      world.reached.add(RarePath.SITE_WITHOUT_MEMBERS);
    }
  }

  private StoreMember member(MemberId wanted) {
    return members.stream().filter(member -> member.id.equals(wanted)).findFirst().orElseThrow();
  }
}
