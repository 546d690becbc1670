package io.coxswain.operator.model;

import io.coxswain.operator.decision.Step;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import java.util.Optional;

/// The CORRUPT alarm of a [ModelCluster], and the invariants of the steps that end it.
public final class ModelAlarms {
  private ModelAlarms() {}

  /// Changes a member's data, and raises the alarm as the leader does.
  public static MemberId corrupt(ModelCluster cluster, String pod) {
    ModelMember member = cluster.require(pod);
    member.hash = pod.hashCode();
    cluster.corruptAlarms.add(member.id);
    return member.id;
  }

  static Optional<MemberReport.DataHash> reportedHash(ModelCluster cluster, ModelMember member) {
    return Optional.of(
            new MemberReport.DataHash(
                member.hash, member.revision, -1, member.matchIndex, member.unverifiedSnapshot))
        .filter(_ -> member.reportsHash && !cluster.corruptAlarms.isEmpty());
  }

  static Outcome mark(ModelCluster cluster, Step.MarkDataDiffers step) {
    Optional<String> id = Optional.of(step.member().toString());
    return cluster.disks.change(step.volume(), volume -> volume.differingMemberId(id))
        ? new Outcome.Done()
        : new Outcome.NotDone("it is another volume");
  }

  static Outcome disarm(ModelCluster cluster, MemberId removed) {
    if (cluster.member(removed).isPresent() || !cluster.hasQuorum()) {
      return new Outcome.NotDone("it is in the member list, or there is no quorum");
    }
    if (cluster.acts.fresh && cluster.members.stream().anyMatch(one -> one.up && one.hash != 0)) {
      cluster.acts.crimes.add("disarmed an alarm while a member serves wrong data");
    }
    cluster.corruptAlarms.remove(removed);
    return new Outcome.Done();
  }
}
