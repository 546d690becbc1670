package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.PlannerMemory;
import io.coxswain.api.telemetry.WriteStall;
import io.coxswain.tempo.LinkMeasurement;
import io.coxswain.tempo.Measurements;
import io.coxswain.tempo.Stall;
import io.coxswain.tempo.TempoMemory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Converts between telemetry messages and the planner's types, which identify members by name.
record PlannerInput(ClusterTelemetry cluster) {

  /// Leaves out the links and disks of `sick` voters, as if those were down, if the other voters form
  /// a quorum. Longer timeouts would not help a sick member, and would delay every failover.
  Measurements toMeasurements(
      StallHistory history, boolean hasLeases, Thresholds limits, List<Long> sick) {
    long healthy =
        cluster.voters().stream()
            .filter(id -> cluster.isLiveVoter(id) && !sick.contains(id))
            .count();
    List<Long> ignored = healthy > cluster.voters().size() / 2 ? sick : List.of();
    return new Measurements(
        cluster.isLeader() ? Optional.of(cluster.name(cluster.self())) : Optional.empty(),
        cluster.voters().stream().map(cluster::name).collect(Collectors.toSet()),
        cluster.spareTieBreakers().stream().map(cluster::name).collect(Collectors.toSet()),
        cluster.voterLinks().stream()
            .filter(link -> !ignored.contains(link.from()) && !ignored.contains(link.to()))
            .map(link ->
                new LinkMeasurement(
                    cluster.name(link.from()),
                    cluster.name(link.to()),
                    new LinkEvidence(cluster, link, limits).networkRoundTripMillis()))
            .toList(),
        history.stalls().stream().map(this::toStall).toList(),
        cluster.voters().stream()
            .filter(id -> !ignored.contains(id))
            .mapToDouble(id -> cluster.telemetryOf(id).getDisk().getP99Millis())
            .max()
            .orElse(0),
        hasLeases);
  }

  private Stall toStall(WriteStall stall) {
    Stall.Kind kind =
        switch (stall.getKind()) {
          case LEADER_PAUSE -> Stall.Kind.LEADER_PAUSE;
          case LEADER_CUT_OFF -> Stall.Kind.LEADER_CUT_OFF;
          case LEADER_CHANGE -> Stall.Kind.LEADER_CHANGE;
          case QUORUM_GAP, UNRECOGNIZED -> Stall.Kind.QUORUM_GAP;
        };
    return new Stall(
        kind, cluster.name(stall.getMemberId()), stall.getMillis(), stall.getAgeMillis());
  }

  TempoMemory toTempoMemory(Assessment before) {
    PlannerMemory wire = before.getMemory();
    return new TempoMemory(
        wire.getObservedMillis(),
        wire.getRaiseWantedMillis(),
        wire.getCalmMillis(),
        wire.getUnchangedMillis(),
        new TempoMemory.Hold(wire.getLowerAfterMillis(), wire.getRaises()),
        before.getLeftOutIdsList().stream().map(cluster::name).collect(Collectors.toSet()));
  }

  static PlannerMemory toWire(TempoMemory memory, StallHistory history) {
    return PlannerMemory.newBuilder()
        .setObservedMillis(memory.observedMillis())
        .setRaiseWantedMillis(memory.raiseWantedMillis())
        .setCalmMillis(memory.calmMillis())
        .setUnchangedMillis(memory.unchangedMillis())
        .setLowerAfterMillis(memory.hold().lowerAfterMillis())
        .setRaises(memory.hold().raises())
        .setUndisturbedMillis(history.undisturbedMillis())
        .addAllStalls(history.stalls())
        .build();
  }
}
