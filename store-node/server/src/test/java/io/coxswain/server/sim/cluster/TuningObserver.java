package io.coxswain.server.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.PlannerMemory;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.api.telemetry.TimingPolicy;
import io.coxswain.raft.Input;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.cluster.consensus.ConsensusEvent;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.util.List;

/// The promises of a leader that tunes and gives way by itself, checked when its consensus lane takes the order. One for each life of a member.
/// Its telemetry is still that of the round which decided, since the next round waits behind the order.
final class TuningObserver {
  private long handedOverMillis = -30_000;
  private long handedOverTerm;

  /// The last term in which the member led while it was sick or knew of a broken link.
  private long unhealthyTerm;

  /// A move for health is wanted in two checks in a row, so its reason is published before the second one.
  void beforeHealthCheck(MemberCore.Running member) {
    Health health = member.health().health();
    if (member.consensus().isLeader()
        && (health.getSickness() != Health.Sickness.NONE || health.getBrokenLinksCount() > 0)) {
      unhealthyTerm = member.consensus().view().term();
    }
  }

  void takes(Object event, MemberCore.Running member) {
    Telemetry own = member.tuner().telemetry();
    if (event instanceof ConsensusEvent.Feed(Input.TransferLeadership(long to))) {
      boolean tieBreaker = member.monitor().attributes().isTieBreaker();
      long term = member.consensus().view().term();
      if (!tieBreaker || term == handedOverTerm) {
        assertThat(own.getUptimeMillis() - handedOverMillis)
            .as("between two hand-overs")
            .isGreaterThanOrEqualTo(30_000);
      }
      handedOverMillis = own.getUptimeMillis();
      handedOverTerm = term;
      assertThat(member.membership().current().byId(to).filter(Member::isTieBreaker))
          .as("a tie-breaker as the successor")
          .isEmpty();
      if (member.consensus().isLeader() && !tieBreaker) {
        List<Long> unfit = member.tuner().assessment().getUnfitIdsList();
        assertThat(unfit).as("the successor is fit").doesNotContain(to);
        assertThat(
                unfit.contains(member.memberId())
                    || own.getDisk().getUnsyncedMillis() > 500
                    || member.tuner().assessment().getPlacement().getTargetMillis() >= 30_000)
            .as("it has a reason to hand over")
            .isTrue();
      }
    } else if (event instanceof ConsensusEvent.ProposeAsLeader(long _, var payloads)
        && payloads.getFirst() instanceof Payload.Retiming retiming
        && retiming.timing().epoch() > 1) {
      retimes(retiming.timing(), own, member);
    }
  }

  private static void retimes(Timing next, Telemetry own, MemberCore.Running member) {
    TimingPolicy policy = own.getPolicy();
    long longest = policy.getMaxElectionMillis() == 0 ? 50_000 : policy.getMaxElectionMillis();
    assertThat(policy.getAutomatic()).as("it may tune").isTrue();
    assertThat(next.electionNanos() / 1_000_000).isLessThanOrEqualTo(longest);
    assertThat(next.heartbeatNanos() / 1_000_000)
        .isGreaterThanOrEqualTo(policy.getFast() ? 20 : 50);
    Timing before = member.state().appliedMetadata().timing().current();
    boolean lowers =
        before.epoch() + 1 == next.epoch()
            && next.electionNanos() < before.electionNanos()
            && before.electionNanos() / 1_000_000 <= longest;
    PlannerMemory memory = member.tuner().assessment().getMemory();
    if (lowers && member.consensus().isLeader() && memory.getStallsCount() < 3) {
      boolean belowDefault = next.electionNanos() / 1_000_000 < 1000;
      assertThat(memory.getObservedMillis())
          .as("time observed before a decrease that no stalls ask for")
          .isGreaterThanOrEqualTo(belowDefault ? 300_000 : 30_000);
    }
  }

  /// Whether a hand-over that it has begun may still be under way.
  boolean handsOver(MemberCore.Running member) {
    return unhealthyTerm == member.consensus().view().term()
        || (handedOverMillis >= 0
            && member.tuner().telemetry().getUptimeMillis() - handedOverMillis < 60_000);
  }
}
