package io.coxswain.tempo;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;

/// Predicts how many milliseconds an hour the recurring stalls cost under a given election timeout.
///
/// ```
/// a stall of the leader, shorter than the timeout    its length
/// a stall of the leader, longer than the timeout     the timeout + a leader change
/// a quorum gap, longer than the timeout              a leader change
/// ```
///
/// A quorum gap's own length is left out, because no timeout changes it. A leader change costs its measured duration, the profile's
/// penalty, and a charge for delaying the expiry of leases.
final class StallModel {

  /// The assumed lengths of a future stall, as multiples of a past stall's length, weighted by
  /// `PROBABILITIES`. This spread gives the election timeout a safety margin.
  private static final double[] FACTORS = {0.8, 1, 1.25, 1.6};

  private static final double[] PROBABILITIES = {0.25, 0.45, 0.2, 0.1};

  /// The duration of a leader change is the median of this many recent changes.
  private static final int CHANGES = 5;

  /// A leader change takes this many round trips and fsyncs. The pre-vote, the vote and the first
  /// commit take one round trip each. The vote takes two fsyncs, and the commit takes one.
  private static final int STEPS_PER_CHANGE = 3;

  /// Caps the fsync latency in the estimated duration of a leader change. A paused leader's fsyncs
  /// look slow, but it takes no part in electing its successor.
  ///
  /// An estimate that is too low is corrected after three measured leader changes. An estimate that
  /// is too high prevents leader changes, so no measurement would correct it.
  private static final double ESTIMATED_SYNC_MILLIS_MAX = 20;

  /// A new leader needs about this long to checkpoint the remaining TTL of an abandoned lease. If
  /// leaders change more often, the lease never expires.
  private static final double LEASE_DELAY_MILLIS = 2000;

  private final List<ExpectedStall> expected;
  private final long heartbeatMillis;

  /// How long a leader change stops writes.
  private final double leaderChangeMillis;

  private final long penaltyMillis;
  private final boolean leases;

  StallModel(Measurements measured, long heartbeatMillis, Profile profile) {
    this.expected = ExpectedStall.selectRecurring(measured.stalls());
    this.heartbeatMillis = heartbeatMillis;
    this.leaderChangeMillis = leaderChangeMillis(measured);
    this.penaltyMillis = profile.leaderChangePenaltyMillis();
    this.leases = measured.leases();
  }

  /// The median duration of recent leader changes. If the last hour had too few, an estimate fills
  /// in for the missing samples.
  private static double leaderChangeMillis(Measurements measured) {
    double sync = Math.min(measured.syncMillis(), ESTIMATED_SYNC_MILLIS_MAX);
    double estimate = STEPS_PER_CHANGE * (measured.roundTripMillis() + sync);
    DoubleStream recent =
        measured.stalls().stream()
            .filter(stall -> stall.kind() == Stall.Kind.LEADER_CHANGE)
            .filter(stall -> stall.ageMillis() < ExpectedStall.HOUR_MILLIS)
            .mapToDouble(Stall::millis);
    return DoubleStream.concat(recent, DoubleStream.generate(() -> estimate))
        .limit(CHANGES)
        .sorted()
        .toArray()[CHANGES / 2];
  }

  /// The recurring stalls of the selected kinds, the newest first.
  List<Stall> recurringStalls(Predicate<Stall.Kind> kinds) {
    return expected.stream()
        .map(ExpectedStall::stall)
        .filter(stall -> kinds.test(stall.kind()))
        .toList();
  }

  /// The cost of replacing a stalled leader: the election timeout plus the cost of a leader change.
  double leaderReplacementCostMillis(long electionMillis) {
    double changes =
        expected.stream()
            .filter(one -> one.stall().millis() > electionMillis)
            .mapToDouble(ExpectedStall::perHour)
            .sum();
    return electionMillis + leaderChangeCostMillis(changes);
  }

  double costMillis(long electionMillis) {
    return costMillis(electionMillis, _ -> true);
  }

  /// The part of the cost that stalls of the selected kinds cause.
  double costMillis(long electionMillis, Predicate<Stall.Kind> kinds) {
    // When a stall begins, the followers' timers have run for half a heartbeat interval on average.
    double detection = electionMillis - heartbeatMillis / 2.0;
    double waiting = 0;
    double changes = 0;
    for (ExpectedStall one : expected) {
      Stall.Kind kind = one.stall().kind();
      for (int i = 0; kinds.test(kind) && i < FACTORS.length; i++) {
        double rate = one.perHour() * PROBABILITIES[i];
        double length = FACTORS[i] * one.stall().millis();
        changes += length > detection ? rate : 0;
        waiting += kind.endsWithElection() ? rate * Math.min(length, detection) : 0;
      }
    }
    return waiting + changes * leaderChangeCostMillis(changes);
  }

  private double leaderChangeCostMillis(double changesPerHour) {
    return leaderChangeMillis + penaltyMillis + leaseDelayCostMillis(changesPerHour);
  }

  /// The cost of delayed lease expiry per leader change. It is negligible while terms last many
  /// seconds, and reaches `LEASE_DELAY_MILLIS` when terms are too short for leases to expire.
  private double leaseDelayCostMillis(double changesPerHour) {
    double lostShare = Math.min(1, changesPerHour * LEASE_DELAY_MILLIS / ExpectedStall.HOUR_MILLIS);
    return leases ? LEASE_DELAY_MILLIS * lostShare * lostShare : 0;
  }
}
