package io.coxswain.tempo;

import io.coxswain.tempo.TempoMemory.Hold;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Decides when the timeouts change to their target. They jump there without intermediate steps.
///
/// - **Bounds** that the user has set apply immediately.
/// - **Raise** immediately for recurring stalls, and after 10 s for a longer round trip.
/// - **Lower** immediately when waiting for a stalled leader costs 0.5 % of the time, and a shorter
///   timeout saves a quarter of that cost. Otherwise lower when shorter timeouts would have been
///   enough for the delay of [Hold], but in the first five minutes only to etcd's defaults. If the
///   leader keeps stalling in those minutes, lower immediately to the longest wait that the formula
///   allows.
public final class TempoPlanner {

  /// How long a new cluster is measured before its timeouts may go below etcd's defaults. A leader
  /// that keeps stalling can cause an earlier decrease.
  private static final long OBSERVE_MILLIS = 5 * 60_000;

  private static final long DEFAULT_HEARTBEAT_MILLIS = 100;
  private static final long DEFAULT_ELECTION_MILLIS = 1000;

  private static final long ROUND_TRIP_RAISE_DELAY_MILLIS = 10_000;
  private static final long CHANGE_INTERVAL_MILLIS = 4000;

  /// After this long without a timeout change, the backoff of [Hold] is reset.
  private static final long FORGET_MILLIS = 2 * 3_600_000;

  private static final double URGENT_SHARE = 0.005;

  /// The fraction of the stall cost that an urgent decrease must save. On a CPU-starved host very
  /// different timeouts cost almost the same, so each new stall would otherwise cause a change.
  private static final double URGENT_SAVING = 0.25;

  /// Hysteresis: lower timeouts must also suit round trips that are longer by this factor.
  /// Otherwise a round trip near a [Ladder] step would make the timeouts oscillate.
  private static final double LOWER_MARGIN = 1.15;

  private final TempoInput input;
  private final Timing current;
  private final Measurements kept;
  private final TempoFormula formula;
  private final StallModel stalls;
  private final Target target;

  /// The timeouts after a decrease, or `current` if they cannot be lowered.
  private final Timing lower;

  private final TempoMemory memory;

  private TempoPlanner(TempoInput input, TempoMemory before) {
    this.input = input;
    current = input.current();
    Set<String> excluded =
        Outliers.findVotersToExclude(input.measured(), input.bounds(), before.excluded());
    kept = input.measured().withoutVoters(excluded);
    formula = new TempoFormula(kept, input.bounds());
    stalls = formula.stallModel();
    target = formula.computeTarget(stalls);
    lower = loweredTiming();
    long elapsed = input.elapsedMillis();
    long calm = input.disturbed() || !kept.isComplete() ? 0 : elapsed;
    boolean forgotten =
        before.unchangedMillis() > FORGET_MILLIS && before.hold().lowerAfterMillis() == 0;
    memory =
        new TempoMemory(
            before.observedMillis() + elapsed,
            needsLongerTimeouts() ? before.raiseWantedMillis() + elapsed : 0,
            lower.equalsIgnoringJitter(current) ? 0 : before.calmMillis() + calm,
            before.unchangedMillis() + elapsed,
            forgotten ? Hold.NONE : before.hold(),
            excluded);
  }

  /// Evaluates one set of measurements.
  public static TempoPlan plan(TempoInput input, TempoMemory before) {
    return new TempoPlanner(input, before).plan();
  }

  private TempoPlan plan() {
    if (!input.bounds().allows(current)) {
      Timing nearest = clampedTiming(current.heartbeatMillis(), current.electionMillis());
      String reason = "the previous timeouts were outside the configured bounds";
      return planChange(new Target(nearest, Binding.BOUND, reason), memory.hold());
    }
    if (memory.unchangedMillis() >= CHANGE_INTERVAL_MILLIS) {
      if (needsLongerTimeouts()
          && (stallsRequireLongerTimeout()
              || memory.raiseWantedMillis() > ROUND_TRIP_RAISE_DELAY_MILLIS)) {
        // If a starting member caused the stalls, raise the timeouts without extending the backoff.
        // They are then lowered soon after the member has caught up.
        boolean temporary = input.disturbed() && stallsRequireLongerTimeout();
        return planChange(
            targetWithReason(raisedTiming()),
            temporary ? memory.hold() : memory.hold().afterIncrease());
      }
      if (canLowerTimeouts() && !isDecreaseUrgent() && isInitialTimeoutTooLong()) {
        long election = Math.max(lower.electionMillis(), formula.longestLeaderWaitMillis(stalls));
        return planChange(
            targetForDecreaseTo(clampedTiming(lower.heartbeatMillis(), election)), memory.hold());
      }
      if (canLowerTimeouts() && (isDecreaseUrgent() || millisUntilDecrease() == 0)) {
        return planChange(nextDecreaseTarget(), memory.hold().afterDecrease());
      }
    }
    OptionalLong settlesIn =
        canLowerTimeouts() ? OptionalLong.of(millisUntilDecrease()) : OptionalLong.empty();
    return new TempoPlan(Optional.empty(), target, settlesIn, memory);
  }

  private TempoPlan planChange(Target next, Hold hold) {
    return new TempoPlan(Optional.of(next), target, OptionalLong.empty(), memory.afterChange(hold));
  }

  private Target targetWithReason(Timing next) {
    long election = next.electionMillis();
    return new Target(
        next,
        target.binding(),
        election == target.timing().electionMillis()
            ? target.reason()
            : "election timeout %d ms: a margin above the %d ms that the measurements require"
                .formatted(election, target.timing().electionMillis()));
  }

  private Target nextDecreaseTarget() {
    return targetForDecreaseTo(decreaseStopsAtDefaults() ? timingLoweredToDefaults() : lower);
  }

  private Target targetForDecreaseTo(Timing next) {
    if (next.equalsIgnoringJitter(lower)) {
      return targetWithReason(lower);
    }
    return new Target(
        next,
        target.binding(),
        "election timeout %d ms: a cautious value, chosen with under 5 minutes of measurements"
            .formatted(next.electionMillis()));
  }

  /// Whether the cluster is new, its leaders keep stalling, and its election timeout exceeds the
  /// longest one that tuning would choose for those stalls.
  private boolean isInitialTimeoutTooLong() {
    return memory.observedMillis() < OBSERVE_MILLIS
        && !stalls.recurringStalls(Stall.Kind::endsWithElection).isEmpty()
        && current.electionMillis()
            > Math.max(lower.electionMillis(), formula.longestLeaderWaitMillis(stalls));
  }

  /// Whether the next decrease stops at etcd's defaults because the cluster is new.
  private boolean decreaseStopsAtDefaults() {
    return memory.observedMillis() < OBSERVE_MILLIS
        && !isDecreaseUrgent()
        && !timingLoweredToDefaults().equalsIgnoringJitter(current);
  }

  private Timing timingLoweredToDefaults() {
    return clampedTiming(
        Math.clamp(DEFAULT_HEARTBEAT_MILLIS, lower.heartbeatMillis(), current.heartbeatMillis()),
        Math.clamp(DEFAULT_ELECTION_MILLIS, lower.electionMillis(), current.electionMillis()));
  }

  private boolean needsLongerTimeouts() {
    return target.timing().electionMillis() > current.electionMillis()
        || target.timing().heartbeatMillis() > current.heartbeatMillis();
  }

  private boolean stallsRequireLongerTimeout() {
    return target.timing().electionMillis() > formula.baselineTimeoutMillis();
  }

  private Timing raisedTiming() {
    return clampedTiming(
        Math.max(current.heartbeatMillis(), target.timing().heartbeatMillis()),
        Math.max(current.electionMillis(), target.timing().electionMillis()));
  }

  private Timing loweredTiming() {
    if (needsLongerTimeouts() || target.timing().equalsIgnoringJitter(current)) {
      return current;
    }
    Timing safe =
        new TempoFormula(kept.withRoundTripsScaledBy(LOWER_MARGIN), input.bounds())
            .computeTiming(stalls);
    return clampedTiming(
        Math.min(current.heartbeatMillis(), safe.heartbeatMillis()),
        Math.clamp(
            safe.electionMillis(), target.timing().electionMillis(), current.electionMillis()));
  }

  private boolean canLowerTimeouts() {
    return !lower.equalsIgnoringJitter(current) && kept.isComplete();
  }

  private boolean isDecreaseUrgent() {
    double cost = stalls.costMillis(current.electionMillis());
    return cost - stalls.costMillis(lower.electionMillis())
        > Math.max(URGENT_SHARE * ExpectedStall.HOUR_MILLIS, URGENT_SAVING * cost);
  }

  private long millisUntilDecrease() {
    long hold = memory.hold().delayMillis() - memory.calmMillis();
    long observe = decreaseStopsAtDefaults() ? 0 : OBSERVE_MILLIS - memory.observedMillis();
    return Math.max(0, Math.max(hold, observe));
  }

  private Timing clampedTiming(long heartbeat, long election) {
    return input.bounds().clamp(heartbeat, election, target.timing().jitterMillis());
  }
}
