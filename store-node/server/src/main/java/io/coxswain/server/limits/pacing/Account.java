package io.coxswain.server.limits.pacing;

import java.util.EnumMap;
import java.util.Map;

/// The recent work of one tenant or user, and a token bucket of CPU time for each kind of [Work]. Guarded by its [Pacer].
final class Account {
  /// The time constant of the moving average.
  private static final double AVERAGE_NANOS = 500e6;

  /// An account is active for this long after its last work. That covers a client that renews a Kubernetes Lease every 10 s.
  private static final long ACTIVE_NANOS = 15_000_000_000L;

  /// How long an account still counts as heavy after it was last found to be heavy or was
  /// throttled.
  private static final long HEAVY_NANOS = 2_000_000_000L;

  /// The most CPU time that an account can owe, which is how far below zero its token bucket can
  /// go. It bounds how long one long task delays later work.
  private static final long DEBT_NANOS_MAX = 100_000_000;

  private static final class Bucket {
    private long balanceNanos;
    private long roundNanos;

    // The refill rate and the last round's usage, both as fractions of one CPU.
    private double allowance;
    private double lastRound;
  }

  private final Map<Work, Bucket> buckets = new EnumMap<>(Work.class);
  private final int weight;
  private final boolean tenant;
  private long roundNanos;
  private long idleNanos;
  private long heavyForNanos;
  private double load;
  private boolean paced;

  Account(int weight, boolean tenant) {
    this.weight = weight;
    this.tenant = tenant;
  }

  int weight() {
    return weight;
  }

  boolean isTenant() {
    return tenant;
  }

  /// Returns the moving average of the account's CPU use, as a fraction of one CPU.
  double cpuLoad() {
    return load;
  }

  double loadPerWeight() {
    return load / weight;
  }

  /// The largest share of one CPU that one kind of work took in the last round.
  double largestCpuShare() {
    return buckets.values().stream().mapToDouble(bucket -> bucket.lastRound).max().orElse(0);
  }

  /// The share of one CPU that this kind of work took in the last round, divided by the weight.
  double cpuSharePerWeight(Work work) {
    return bucket(work).lastRound / weight;
  }

  boolean isIdle() {
    return idleNanos > ACTIVE_NANOS;
  }

  boolean isHeavy() {
    return heavyForNanos > 0;
  }

  void markHeavy() {
    heavyForNanos = HEAVY_NANOS;
  }

  /// Starts pacing this account, or updates its allowances.
  ///
  /// @param perWeight the allowance per unit of weight for each kind of work, as a fraction of one
  ///     CPU
  void setAllowances(Map<Work, Double> perWeight) {
    perWeight.forEach((work, share) -> {
      bucket(work).allowance = share * weight;
      if (!paced) {
        bucket(work).balanceNanos = bucketCapacityNanos(work);
      }
    });
    paced = true;
  }

  void stopPacing() {
    paced = false;
  }

  /// Whether the account is throttled and has no tokens left for this work. If so, also marks the
  /// account as active and heavy. Throttling lowers the measured load, so a user who is still
  /// flooding the member would otherwise stop counting as heavy.
  boolean mustWait(Work work) {
    boolean waits = paced && bucket(work).balanceNanos < 0;
    if (waits) {
      idleNanos = 0;
      markHeavy();
    }
    return waits;
  }

  /// Adds CPU time to the account's load without consuming tokens, for work that cannot be
  /// deferred.
  void addLoad(long nanos) {
    roundNanos += nanos;
    idleNanos = 0;
  }

  void charge(Work work, long nanos) {
    addLoad(nanos);
    Bucket bucket = bucket(work);
    bucket.roundNanos += nanos;
    bucket.balanceNanos = Math.max(-DEBT_NANOS_MAX, bucket.balanceNanos - nanos);
  }

  void refillTokens(long elapsedNanos) {

    buckets.forEach((work, bucket) ->
        bucket.balanceNanos =
            Math.min(
                bucketCapacityNanos(work),
                bucket.balanceNanos + (long) (bucket.allowance * elapsedNanos)));
  }

  void endRound(long elapsedNanos) {
    load += ((double) roundNanos / elapsedNanos - load) * Math.min(1, elapsedNanos / AVERAGE_NANOS);
    roundNanos = 0;
    idleNanos += elapsedNanos;
    heavyForNanos = Math.max(0, heavyForNanos - elapsedNanos);
    for (Bucket bucket : buckets.values()) {
      bucket.lastRound = (double) bucket.roundNanos / elapsedNanos;
      bucket.roundNanos = 0;
    }
  }

  /// Returns the token bucket's capacity. It is the CPU time that the account earns between two
  /// attempts to run deferred work, plus a margin for a late timer.
  private long bucketCapacityNanos(Work work) {
    long interval = work == Work.WRITE ? Pacing.WRITE_BATCH_NANOS : Pacing.RETRY_NANOS;
    return (long) (bucket(work).allowance * (interval + Pacing.RETRY_NANOS));
  }

  private Bucket bucket(Work work) {
    return buckets.computeIfAbsent(work, _ -> new Bucket());
  }
}
