package io.coxswain.operator.task;

import io.coxswain.api.site.RegisteredSite;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.assess.membership.QuorumMath;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.operation.LeaderTransfer;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.SiteRecord;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// Marks a lost site as given up, so that its operator cannot add members again, and then removes its members.
record GiveUpSiteTask(String site) implements SiteTask {
  @Override
  public Optional<String> rejectionReason(Situation situation, SiteRecord record) {
    return SiteTask.checkIsOtherSite(situation.view(), record, site)
        .or(() -> isGivenUp(record) ? Optional.empty() : rejectionReasonIfHealthy(situation));
  }

  @Override
  public TaskVerdict planNextStep(Situation situation, SiteRecord record) {
    if (!isGivenUp(record)) {
      return rejectionReasonIfHealthy(situation)
          .<TaskVerdict>map(why -> new TaskVerdict.End(Phase.FAILED, why))
          .orElseGet(
              () -> SiteTask.planRecordUpdate(markGivenUp(record), "giving up site " + site));
    }
    String ownerless =
        record.content().getOwner().equals(site)
            ? "; it was the owner, so create a StoreTask with takeOwnership"
            : "";
    return members(situation)
        .min(Comparator.comparing(member -> situation.isHealthy(member)))
        .map(member -> planMemberRemoval(situation, member))
        .orElseGet(() ->
            new TaskVerdict.End(
                Phase.SUCCEEDED,
                "site %s has no members, and its CAs are not trusted%s"
                    .formatted(site, ownerless)));
  }

  private boolean isGivenUp(SiteRecord record) {
    return record.site(site).filter(RegisteredSite::getGivenUp).isPresent();
  }

  private SiteRecord markGivenUp(SiteRecord record) {
    String uid = record.site(site).map(RegisteredSite::getUid).orElse("");
    return record
        .with(RegisteredSite.newBuilder().setName(site).setUid(uid).setGivenUp(true).build())
        .withoutTurnOf(site);
  }

  private Optional<String> rejectionReasonIfHealthy(Situation situation) {
    return members(situation)
        .filter(member -> situation.isHealthy(member))
        .findFirst()
        .map(member ->
            "%s is healthy, so the site is not lost; to remove a running site, set spec.site.leave there"
                .formatted(Health.describeNonLocal(member)));
  }

  /// Plans the removal of one of the lost site's members. The site may have come back, so this
  /// first checks whether the quorum needs the member and whether it is the leader.
  private static TaskVerdict planMemberRemoval(Situation situation, MemberReport.Listed member) {
    Health health = situation.health().orElseThrow();
    MemberReport leader = situation.view().confirmedLeader().orElseThrow().report();
    if (leader.membership().changing()
        || (situation.isHealthy(member)
            && !QuorumMath.mayRemoveHealthy(health.voterCount(), health.healthyCount()))) {
      return TaskVerdict.waitBecause(
          "%s is removed when the other members form a quorum without it".formatted(member.name()));
    }
    return new TaskVerdict.Next(
        leader.memberId().equals(member.memberId())
            ? LeaderTransfer.planAwayFrom(
                situation, member.memberId(), Reason.TASK_IN_PROGRESS, "it is removed")
            : new Decision.Act(
                new Step.RemoveMember(
                    member.name(), member.memberId(), leader.membership().index()),
                Reason.TASK_IN_PROGRESS,
                "removing " + Health.describeNonLocal(member)));
  }

  private Stream<MemberReport.Listed> members(Situation situation) {
    return situation.view().nonLocalMembers().stream().filter(member -> member.isInSite(site));
  }
}
