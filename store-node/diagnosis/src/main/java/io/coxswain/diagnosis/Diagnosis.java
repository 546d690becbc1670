package io.coxswain.diagnosis;

import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.TimingProposal;
import io.coxswain.tempo.Binding;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The findings of one look, without regard to those before.
///
/// @param plan with the policy, the target, and who is left out or unfit
record Diagnosis(ClusterTelemetry cluster, Assessment plan) {
  /// The worst of each cause.
  Map<Cause, Finding> findings(Limits limits) {
    Map<Cause, Finding> found = new EnumMap<>(Cause.class);
    symptoms(limits)
        .sorted(
            Comparator.comparing(Symptom::harmful).thenComparingDouble(Symptom::size).reversed())
        .forEachOrdered(
            symptom -> found.computeIfAbsent(symptom.cause(), _ -> finding(symptom, limits)));
    // Late answers and long queues are only told when nothing explains them.
    if (found.entrySet().stream()
        .anyMatch(
            one -> one.getKey().compareTo(Cause.OVERLOADED) < 0 && one.getValue().getHarmful())) {
      found.remove(Cause.OVERLOADED);
      found.remove(Cause.TIMING_TOO_TIGHT);
    }
    return found;
  }

  private Stream<Symptom> symptoms(Limits limits) {
    Stream<Symptom> ofMembers =
        cluster.members().keySet().stream()
            .flatMap(id ->
                new MemberRules(
                        id, cluster.name(id), cluster.of(id), cluster.voters().contains(id), limits)
                    .symptoms());
    Stream<Symptom> flapping =
        Elections.flapping(cluster).stream()
            .map(one ->
                new Symptom(
                    Cause.FLAPPING_MEMBER,
                    List.of(one.member()),
                    true,
                    0,
                    "%s caused %d of the %d unplanned elections in the last hour; the threshold is 90 %%"
                        .formatted(cluster.name(one.member()), one.campaigns(), one.ofAll())));
    return Stream.concat(
        Stream.concat(ofMembers, flapping), new LinkRules(cluster, limits).symptoms());
  }

  private Finding finding(Symptom symptom, Limits limits) {
    return Finding.newBuilder()
        .setCause(symptom.cause().word())
        .setCulprit(
            symptom.members().stream().map(cluster::name).collect(Collectors.joining(" to ")))
        .setHarmful(symptom.harmful())
        .setEvidence(symptom.evidence())
        .setAction(action(symptom, limits))
        .setRemedy(symptom.cause().remedy())
        .build();
  }

  private String action(Symptom symptom, Limits limits) {
    Optional<String> unfit =
        among(symptom, plan.getUnfitIdsList()).map(name -> name + " is ineligible to lead");
    return switch (symptom.cause()) {
      case DAMAGED_BYTES -> "the damaged messages were rejected";
      case SPACE_EXCEEDED -> "writes are rejected; reads and deletes continue";
      case ONE_WAY_PATH -> "the member keeps trying to connect";
      case OVERLOADED -> "heartbeats have priority, and excess requests are rejected";
      case SLOW_DISK ->
          unfit.orElse(
              "the member may lead, but transfers leadership if its disk stalls and another voter"
                  + " is clearly faster");
      case FLAPPING_MEMBER -> unfit.orElse("the member is not a voter");
      case CPU_STARVED, LONG_PAUSES, PACKET_LOSS, NETWORK_SLOW, NETWORK_JITTER, TIMING_TOO_TIGHT ->
          tuning(symptom, limits) + unfit.map(", and "::concat).orElse("");
    };
  }

  private String tuning(Symptom symptom, Limits limits) {
    if (!symptom.harmful()) {
      return "the current timeouts tolerate it";
    }
    TimingProposal target = plan.getTarget();
    String timing = target.getHeartbeatMillis() + "/" + target.getElectionMillis() + " ms";
    Optional<String> leftOut = among(symptom, plan.getLeftOutIdsList());
    if (leftOut.isPresent()) {
      return "%s is excluded from timeout tuning, because %s suits the other members"
          .formatted(leftOut.get(), timing);
    }
    if (!plan.getPolicy().getAutomatic()) {
      return "timeout tuning is off; the recommended heartbeat interval and election timeout are "
          + timing;
    }
    if (target.getBinding().equals(Binding.BOUND.word())) {
      return "the heartbeat interval and election timeout are capped at " + timing;
    }
    return target.getElectionMillis() > limits.electionMillis()
        ? "the leader is raising the heartbeat interval and election timeout to " + timing
        : "the timeouts are not raised, because replacing a stalled leader costs less than waiting";
  }

  private Optional<String> among(Symptom symptom, List<Long> ids) {
    return symptom.members().stream().filter(ids::contains).findFirst().map(cluster::name);
  }
}
