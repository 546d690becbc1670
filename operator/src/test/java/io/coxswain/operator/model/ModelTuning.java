package io.coxswain.operator.model;

import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The measurements of the members, and their leader's assessment.
public final class ModelTuning {
  public double roundTripMillis = 0.5;
  public long roundTrips = 500;
  public boolean measured = true;
  public Tuning.Policy policy = new Tuning.Policy(true, false, 0, 0);
  public Optional<Tuning.Proposal> target = Optional.empty();
  public Optional<Duration> settlesIn = Optional.empty();
  private final List<Tuning.Finding> findings = new ArrayList<>();

  /// From now on the diagnosis finds this too, of the third member.
  public void find(String cause, boolean harmful) {
    find(cause, "config-2", harmful);
  }

  public void find(String cause, String culprit, boolean harmful) {
    findings.add(new Tuning.Finding(cause, culprit, harmful, Instant.EPOCH, "it shows " + cause));
  }

  /// Ends the findings of one member or link.
  public void clear(String culprit) {
    findings.removeIf(finding -> finding.culprit().equals(culprit));
  }

  Outcome set(Tuning.Policy next) {
    policy = next;
    return new Outcome.Done();
  }

  public Tuning of(List<ModelMember> members) {
    List<MemberId> unfit =
        members.stream().filter(member -> member.unfit).map(member -> member.id).toList();
    return new Tuning(
        policy,
        target,
        target,
        settlesIn,
        List.copyOf(findings),
        unfit,
        unfit,
        measured && members.stream().allMatch(member -> member.up));
  }

  MemberReport.Link link(ModelMember self, ModelMember peer) {
    long nanos = Math.round(roundTripMillis * 1e6);
    return new MemberReport.Link(
        peer.id, !self.cannotDial.contains(peer.pod), roundTrips, nanos, nanos * 11 / 10);
  }
}
