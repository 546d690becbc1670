package io.coxswain.tempo;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses the timeouts with the least expected time without writes.
///
/// ```
/// m = longest round trip between two voters
/// h = m, at least 50 ms, at most 5 s, rounded up to the ladder       heartbeat interval
/// R = largest of 10 m, 5 h and 300 ms, rounded up to the ladder      election timeout without stalls
/// E = the ladder step >= max(5 h, 300 ms) minimizing                 election timeout
///     cost of the recurring stalls per hour + |E - R|,
///     above R + a leader change only for quorum gaps
/// J = 4 (m + fsync), at least 50 ms, at most E                       election timer jitter
/// ```
///
/// `10 m`, `5 h` and the limit of 50 s are etcd's documented rules; a [Profile] changes the 50 ms, the 300 ms and the 10.
/// [StallModel] gives the cost.
/// `|E - R|` is the cost of failures that were not observed. Above `R`, it is the extra delay of
/// one failover per hour. Below `R`, it is the risk of elections caused by jitter.
public final class TempoFormula {

  /// An election needs three fsyncs in a row, so a timeout below the standard minimum must allow
  /// for this many.
  private static final int SYNCS_PER_ELECTION = 4;

  private final Measurements measured;
  private final TempoBounds bounds;
  private final double roundTrip;
  private final long heartbeat;

  private record Cause(Binding binding, String reason) {}

  TempoFormula(Measurements measured, TempoBounds bounds) {
    this.measured = measured;
    this.bounds = bounds;
    this.roundTrip = measured.roundTripMillis();
    this.heartbeat = Math.max(bounds.heartbeatMillisMin(), Ladder.roundUpHeartbeat(roundTrip));
  }

  /// Formats a duration, for example as `0.03 ms`, `0.4 ms` or `120 ms`.
  public static String formatMillis(double value) {
    if (value > 0 && value < 0.1) {
      return Math.ceil(value * 100) / 100.0 + " ms";
    }
    return value < 10 ? Math.round(value * 10) / 10.0 + " ms" : Math.round(value) + " ms";
  }

  /// The election timeout that the round-trip time alone requires, before rounding and clamping.
  double timeoutForRoundTripMillis() {
    return Math.max(
        (double) minTimeoutMillis(), bounds.profile().roundTripsPerElectionTimeout() * roundTrip);
  }

  private long minTimeoutMillis() {
    return Math.max(floorMillis(), Timing.HEARTBEATS_PER_ELECTION * heartbeat);
  }

  private long floorMillis() {
    return Math.clamp(
        Math.round(SYNCS_PER_ELECTION * measured.syncMillis()),
        bounds.profile().electionMillisMin(),
        Profile.STANDARD.electionMillisMin());
  }

  StallModel stallModel() {
    return new StallModel(measured, heartbeat, bounds.profile());
  }

  /// The timeouts of [#computeTarget], without its explanation.
  Timing computeTiming(StallModel stalls) {
    return clampedTiming(desiredTimeoutMillis(stalls));
  }

  private Timing clampedTiming(long electionMillis) {
    long jitter = Math.round(4 * (roundTrip + measured.syncMillis()));
    return bounds.clamp(heartbeat, electionMillis, jitter);
  }

  private long desiredTimeoutMillis(StallModel stalls) {
    long forGaps =
        cheapestTimeoutMillis(stalls, Stall.Kind.QUORUM_GAP::equals, Timing.ELECTION_MILLIS_MAX);
    return cheapestTimeoutMillis(
        stalls, _ -> true, Math.max(forGaps, longestLeaderWaitMillis(stalls)));
  }

  private long cheapestTimeoutMillis(
      StallModel stalls, Predicate<Stall.Kind> kinds, long longestMillis) {
    long baseline = baselineTimeoutMillis();
    long best = baseline;
    double least = stalls.costMillis(baseline, kinds);
    for (long election : Ladder.electionTimeoutsFrom(minTimeoutMillis())) {
      double cost = stalls.costMillis(election, kinds) + Math.abs(election - baseline);
      if (election <= longestMillis && cost < least) {
        best = election;
        least = cost;
      }
    }
    return best;
  }

  /// Returns the longest election timeout that is worth waiting for a stalled leader. Without this
  /// limit, the timeout would grow along with the leader's pauses, and each pause would block
  /// writes until it ended.
  long longestLeaderWaitMillis(StallModel stalls) {
    return Ladder.roundUpElectionTimeout(
        stalls.leaderReplacementCostMillis(baselineTimeoutMillis()));
  }

  /// The election timeout without stalls.
  long baselineTimeoutMillis() {
    return Ladder.roundUpElectionTimeout(timeoutForRoundTripMillis());
  }

  Target computeTarget(StallModel stalls) {
    long baseline = baselineTimeoutMillis();
    long wanted = desiredTimeoutMillis(stalls);
    Cause cause = explainTimeout(stalls, wanted, baseline);
    Timing timing = clampedTiming(wanted);
    return timing.electionMillis() < wanted
        ? new Target(
            timing,
            Binding.BOUND,
            "election timeout %d ms is the maximum allowed; the measurements require %d ms"
                .formatted(timing.electionMillis(), wanted))
        : new Target(
            timing,
            cause.binding(),
            "election timeout " + timing.electionMillis() + " ms: " + cause.reason());
  }

  private Cause explainTimeout(StallModel stalls, long wanted, long baseline) {
    if (wanted > baseline) {
      return causeOfIncrease(stalls, wanted, baseline);
    }
    boolean replacesLeaders =
        stalls.costMillis(wanted, Stall.Kind::endsWithElection)
            < stalls.costMillis(Timing.ELECTION_MILLIS_MAX, Stall.Kind::endsWithElection);
    if (wanted < baseline || replacesLeaders) {
      return new Cause(
          Binding.LEADER_STALL,
          "replaces a leader that stalled "
              + describeStalls(stalls.recurringStalls(Stall.Kind::endsWithElection)));
    }
    int times = bounds.profile().roundTripsPerElectionTimeout();
    if (times * roundTrip >= minTimeoutMillis()) {
      return new Cause(Binding.ROUND_TRIP, times + " x " + describeSlowestLink());
    }
    return minTimeoutMillis() > floorMillis()
        ? new Cause(Binding.HEARTBEAT, "5 heartbeats of " + heartbeat + " ms")
        : new Cause(
            Binding.FLOOR,
            "the lower limit for tuning, at a round trip of " + formatMillis(roundTrip));
  }

  /// Explains a timeout above the baseline by the kind of stall whose cost it reduces most.
  private static Cause causeOfIncrease(StallModel stalls, long wanted, long baseline) {
    Stall.Kind kind =
        Stream.of(Stall.Kind.QUORUM_GAP, Stall.Kind.LEADER_PAUSE, Stall.Kind.LEADER_CUT_OFF)
            .max(
                Comparator.comparingDouble(one ->
                    stalls.costMillis(baseline, one::equals)
                        - stalls.costMillis(wanted, one::equals)))
            .orElseThrow();
    String series = describeStalls(stalls.recurringStalls(kind::equals));
    return switch (kind) {
      case LEADER_PAUSE -> new Cause(Binding.LATENESS, "waits for a leader that paused " + series);
      case LEADER_CUT_OFF ->
          new Cause(Binding.FALSE_ELECTION, "waits for a leader that lost contact " + series);
      case QUORUM_GAP, LEADER_CHANGE ->
          new Cause(Binding.CONTACT_GAP, "waits for a quorum that was silent " + series);
    };
  }

  /// Describes the stalls, for example as `12 times in 3 min, for up to 800 ms`.
  private static String describeStalls(List<Stall> stalls) {
    long oldest = stalls.stream().mapToLong(Stall::ageMillis).max().orElse(0);
    return "%s in %d min, for up to %d ms"
        .formatted(
            stalls.size() == 1 ? "once" : stalls.size() + " times",
            oldest / 60_000 + 1,
            stalls.stream().mapToLong(Stall::millis).max().orElse(0));
  }

  private String describeSlowestLink() {
    LinkMeasurement slowest =
        measured.links().stream()
            .max(Comparator.comparingDouble(LinkMeasurement::roundTripMillis))
            .orElseThrow();
    return "the round trip from %s to %s of %s"
        .formatted(slowest.from(), slowest.to(), formatMillis(roundTrip));
  }
}
