package io.coxswain.diagnosis;

import io.coxswain.api.site.Placement;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.api.telemetry.TimingProposal;
import io.coxswain.tempo.Measurements;
import io.coxswain.tempo.Profile;
import io.coxswain.tempo.Target;
import io.coxswain.tempo.TempoBounds;
import io.coxswain.tempo.TempoInput;
import io.coxswain.tempo.TempoPlan;
import io.coxswain.tempo.TempoPlanner;
import io.coxswain.tempo.Timing;
import java.util.List;
import java.util.Optional;

/// Runs one assessment round: plans the timeouts and the leader's site, and derives findings from
/// the same measurements.
///
/// @param sick the other voters that report to be sick
/// @param timing the current timeouts, which belong to `epoch`
/// @param changing whether the membership has just changed, or a snapshot transfer is in progress
/// @param leases whether the cluster has any leases
/// @param elapsedMillis the time since the previous round
/// @param unixMillis the wall-clock time, used only to timestamp findings
public record Assessor(
    ClusterTelemetry cluster,
    List<Long> sick,
    Timing timing,
    long epoch,
    long term,
    boolean changing,
    boolean leases,
    long elapsedMillis,
    long unixMillis) {
  /// @param change the timeouts to propose; present only on a leader with automatic tuning
  public record Result(Assessment assessment, Optional<Timing> change) {}

  /// @throws IllegalArgumentException if no timing fits the policy
  public static TempoBounds timeoutBounds(TimingPolicy policy) {
    return TempoBounds.of(
        policy.getMinHeartbeatMillis(),
        policy.getMaxElectionMillis(),
        policy.getFast() ? Profile.FAST : Profile.STANDARD);
  }

  /// Assesses the cluster from the current telemetry.
  ///
  /// @param before the previous assessment by this member or the previous leader, updated to carry
  ///     the current timing policy
  public Result assess(Assessment before) {
    boolean disturbed =
        changing
            || cluster.members().keySet().stream().anyMatch(cluster::isStartingOrCatchingUp)
            || StallHistory.isWarmUpProlonged(before.getMemory(), cluster);
    StallHistory history =
        StallHistory.updateFromTelemetry(
            before.getMemory(), cluster, timing, disturbed, elapsedMillis);
    PlannerInput input = new PlannerInput(cluster);
    TempoBounds bounds = timeoutBounds(before.getPolicy());
    Thresholds limits =
        new Thresholds(timing.heartbeatMillis(), timing.electionMillis(), bounds.profile(), 1);
    Measurements measured = input.toMeasurements(history, leases, limits, sick);
    TempoPlan plan =
        TempoPlanner.plan(
            new TempoInput(measured, timing, bounds, disturbed, elapsedMillis),
            input.toTempoMemory(before));
    boolean automatic = before.getPolicy().getAutomatic();
    Optional<Target> change = plan.change().filter(_ -> automatic && cluster.isLeader());
    List<Long> excluded =
        cluster.voters().stream()
            .filter(id -> plan.memory().excluded().contains(cluster.name(id)))
            .toList();
    List<Long> far =
        excluded.stream().filter(id -> automatic && !cluster.isTieBreaker(id)).toList();
    Assessment.Builder next =
        Assessment.newBuilder()
            .setPolicy(before.getPolicy())
            .setTarget(toProposal(plan.target()))
            .setChange(
                change.map(this::toProposal).orElse(lastTimeoutChange(before, plan.target())))
            .addAllLeftOutIds(excluded)
            .addAllUnfitIds(LeaderEligibility.ineligibleVoters(cluster, far))
            .setComplete(measured.isComplete())
            .setEpoch(epoch)
            .setTerm(term)
            .setMemory(PlannerInput.toWire(plan.memory(), history));
    if (automatic) {
      plan.settlesInMillis().ifPresent(next::setSettlesInMillis);
    }
    if (LeaderPlacement.appliesTo(cluster)) {
      Placement placed =
          before.getTerm() == term ? before.getPlacement() : Placement.getDefaultInstance();
      next.setPlacement(
          new LeaderPlacement(cluster, next.getUnfitIdsList()).plan(placed, elapsedMillis));
    }
    new Findings(cluster, timing, bounds.profile(), elapsedMillis, unixMillis).addTo(next, before);
    return new Result(next.build(), change.map(Target::timing));
  }

  /// Returns the record of the last timeout change. If the reason for that change is missing or
  /// outdated and the current timeouts equal `target`, the record gets the reason from `target`.
  private TimingProposal lastTimeoutChange(Assessment before, Target target) {
    TimingProposal last = before.getChange();
    // The record of a timeout change is lost if a leader transfer directly follows the change.
    boolean missed = before.getPolicy().getAutomatic() && last.getEpoch() < epoch;
    boolean outdated =
        last.getEpoch() == epoch
            && last.getElectionMillis() == timing.electionMillis()
            && !last.getBinding().equals(target.binding().label());
    return (missed || outdated) && target.timing().equalsIgnoringJitter(timing)
        ? toProposal(target).toBuilder().setEpoch(epoch).build()
        : last;
  }

  private TimingProposal toProposal(Target target) {
    return TimingProposal.newBuilder()
        .setHeartbeatMillis(target.timing().heartbeatMillis())
        .setElectionMillis(target.timing().electionMillis())
        .setBinding(target.binding().label())
        .setReason(target.reason())
        .setEpoch(epoch + 1)
        .build();
  }
}
