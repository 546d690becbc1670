package io.coxswain.operator.multisite;

import java.util.List;

/// What no operator may do or allow. These checks use the true state, and none of the operator's code.
final class Invariants {
  private final SiteWorld world;
  private long failedAt;

  Invariants(SiteWorld world) {
    this.world = world;
  }

  /// Records an involuntary failure. A decision that could not know of it may cost the quorum.
  void failure(String what) {
    world.note(what);
    failedAt = world.now;
  }

  /// Before a pod is evicted or deleted.
  void checkStop(StorePod pod) {
    pod.process()
        .filter(member -> !member.learner && member.isStaying())
        .ifPresent(
            member -> checkQuorum(pod.site, member, member.group.voters().size(), "stopping"));
  }

  void checkRemoval(ModelSite by, StoreMember member) {
    if (member.learner) {
      return;
    }
    world.require(
        member.home == by || by.givesUp(member.home.name),
        "%s removed a voter of %s without a task".formatted(by.name, member.home.name));
    world.reached.add(
        member.isStaying() ? RarePath.HEALTHY_VOTER_REMOVED : RarePath.LOST_VOTER_REMOVED);
    if (member.isStaying()) {
      checkQuorum(by, member, member.group.voters().size() - 1, "removing");
    }
  }

  private void checkQuorum(ModelSite by, StoreMember going, int votersAfter, String action) {
    List<StoreMember> voters = going.group.voters();
    long staying = voters.stream().filter(voter -> voter != going && voter.isStaying()).count();
    if (staying < voters.size() - 1) {
      world.reached.add(RarePath.STOP_WHILE_A_VOTER_IS_DOWN);
    }
    boolean unforeseen =
        failedAt + RaftGroup.HEALTH_LAG_SECONDS >= by.cluster.requests.appliedViewMillis / 1000;
    world.require(
        staying > votersAfter / 2 || voters.size() == 1 || unforeseen,
        "%s %s cost the quorum".formatted(action, going.name));
  }

  /// @param owner the owner when the site's operator last read the record
  void checkSharedSetting(ModelSite by, String owner) {
    world.require(
        owner.equals(by.name)
            || world.store().members.stream().allMatch(member -> member.home == by),
        "%s changed a shared setting, but the owner is %s".formatted(by.name, owner));
  }

  void checkBootstrap(ModelSite site) {
    world.require(world.groups.isEmpty(), site.name + " bootstrapped a second cluster");
  }

  void checkOneCluster() {
    world.require(
        world.groups.stream().filter(RaftGroup::hasQuorum).count() <= 1,
        "two clusters have a quorum");
  }

  void checkDeletion(StoreMember data) {
    world.require(
        !world.store().voters().contains(data),
        "the PVC of the voter %s was deleted".formatted(data.name));
  }
}
