package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Campaign;
import io.coxswain.api.telemetry.PlannerMemory;
import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.api.telemetry.TimingProposal;
import io.coxswain.tempo.Measurements;
import io.coxswain.tempo.Profile;
import io.coxswain.tempo.Target;
import io.coxswain.tempo.TempoBounds;
import io.coxswain.tempo.TempoInput;
import io.coxswain.tempo.TempoMemory;
import io.coxswain.tempo.TempoPlan;
import io.coxswain.tempo.TempoPlanner;
import io.coxswain.tempo.Timing;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// One round: plans the timing, and diagnoses by the same measurements.
///
/// @param timing in force, under `epoch`
/// @param changing whether the membership has just changed, or a snapshot is on its way
/// @param elapsedMillis since the round before
/// @param unixMillis for people: since when a finding holds
public record Assessor(
    ClusterTelemetry cluster,
    Timing timing,
    long epoch,
    long term,
    boolean changing,
    long elapsedMillis,
    long unixMillis) {
  /// @param change to be proposed; only on a leader with an automatic policy
  public record Result(Assessment assessment, Optional<Timing> change) {}

  /// @throws IllegalArgumentException if no timing fits the policy
  public static TempoBounds bounds(TimingPolicy policy) {
    return TempoBounds.of(
        policy.getMinHeartbeatMillis(),
        policy.getMaxElectionMillis(),
        policy.getFast() ? Profile.FAST : Profile.STANDARD);
  }

  /// @param before of this member or of the leader before it, with the policy in force
  public Result assess(Assessment before) {
    Measurements measured = cluster.measurements();
    TempoBounds bounds = bounds(before.getPolicy());
    long counted = before.getMemory().getFalseTerm();
    Optional<Campaign> needless =
        Elections.falseElection(cluster).filter(won -> won.getTerm() > counted);
    TempoPlan plan =
        TempoPlanner.plan(
            new TempoInput(
                measured,
                timing,
                bounds,
                changing || before.getTerm() != term,
                needless.map(won -> cluster.name(won.getPreviousLeaderId())),
                elapsedMillis),
            memory(before));
    boolean automatic = before.getPolicy().getAutomatic();
    Optional<Target> change = plan.change().filter(_ -> automatic && cluster.leads());
    List<Long> leftOut =
        cluster.voters().stream()
            .filter(id -> plan.memory().leftOut().contains(cluster.name(id)))
            .toList();
    Assessment.Builder next =
        Assessment.newBuilder()
            .setPolicy(before.getPolicy())
            .setTarget(proposal(plan.target()))
            .setChange(change.map(this::proposal).orElse(before.getChange()))
            .addAllLeftOutIds(leftOut)
            .addAllUnfitIds(Fitness.unfit(cluster, automatic ? leftOut : List.of()))
            .setComplete(measured.complete())
            .setEpoch(epoch)
            .setTerm(term)
            .setMemory(
                toWire(plan.memory())
                    .setFalseTerm(needless.map(Campaign::getTerm).orElse(counted)));
    if (automatic) {
      plan.settlesInMillis().ifPresent(next::setSettlesInMillis);
    }
    new Findings(cluster, timing, bounds.profile(), elapsedMillis, unixMillis).addTo(next, before);
    return new Result(next.build(), change.map(Target::timing));
  }

  private TimingProposal proposal(Target target) {
    return TimingProposal.newBuilder()
        .setHeartbeatMillis(target.timing().heartbeatMillis())
        .setElectionMillis(target.timing().electionMillis())
        .setBinding(target.binding().word())
        .setReason(target.reason())
        .setEpoch(epoch + 1)
        .build();
  }

  private TempoMemory memory(Assessment before) {
    PlannerMemory wire = before.getMemory();
    return new TempoMemory(
        wire.getRaiseWantedMillis(),
        wire.getCalmMillis(),
        wire.getUnchangedMillis(),
        new TempoMemory.Penalty(
            wire.getFloorMillis(), wire.getHoldMillis(), wire.getSinceFalseElectionMillis()),
        before.getLeftOutIdsList().stream().map(cluster::name).collect(Collectors.toSet()));
  }

  private static PlannerMemory.Builder toWire(TempoMemory memory) {
    return PlannerMemory.newBuilder()
        .setRaiseWantedMillis(memory.raiseWantedMillis())
        .setCalmMillis(memory.calmMillis())
        .setUnchangedMillis(memory.unchangedMillis())
        .setFloorMillis(memory.penalty().floorMillis())
        .setHoldMillis(memory.penalty().holdMillis())
        .setSinceFalseElectionMillis(memory.penalty().ageMillis());
  }
}
