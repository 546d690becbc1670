package io.coxswain.harness;

import io.grpc.Status;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/// Compares measurements with targets that a slow machine can miss.
///
/// Every comparison is printed. A missed target fails the test only with `COXSWAIN_SPEED_TARGETS=1`
/// in the environment, which `.ci/nightly` sets. Each target also has a bound, so loose that a slow
/// machine stays within it. A measurement above the bound fails the test in every run.
public final class SpeedTargets {
  public static final SpeedTargets OF_THIS_RUN =
      new SpeedTargets("1".equals(System.getenv("COXSWAIN_SPEED_TARGETS")), System.out::println);

  private static final Set<String> STALL_ERRORS =
      Set.of(
          "etcdserver: request timed out", "etcdserver: leader changed", "etcdserver: no leader");

  /// Allows for a few elections and request timeouts, but not for a lasting outage.
  private static final Duration STALLED_BOUND = Duration.ofSeconds(40);

  private final boolean enforced;
  private final Consumer<String> output;

  SpeedTargets(boolean enforced, Consumer<String> output) {
    this.enforced = enforced;
    this.output = output;
  }

  /// Whether a stalled machine explains the error: it is a timeout or the result of an election.
  public static boolean isCausedByStall(Status status) {
    String description = String.valueOf(status.getDescription());
    return status.getCode() == Status.Code.DEADLINE_EXCEEDED
        || STALL_ERRORS.stream().anyMatch(description::startsWith);
  }

  /// Sets the target that no call fails because of a stall. It measures time instead of counting
  /// calls, because a single election can fail thousands of them.
  ///
  /// @param stalled the time that one client spent in calls that failed in that way
  public void noStalls(String calls, Duration stalled) {
    long millis = Math.ceilDiv(stalled.toNanos(), 1_000_000);
    atMost(
        "time in %s that timed out or met an election".formatted(calls),
        Duration.ofMillis(millis),
        Duration.ZERO,
        STALLED_BOUND);
  }

  public void atMost(String what, Duration measured, Duration target, Duration bound) {
    atMost(what + ", in ms", measured.toMillis(), target.toMillis(), bound.toMillis());
  }

  public void atMost(String what, long measured, long target, long bound) {
    String comparison =
        "%s: %d (target: at most %d, bound: %d)".formatted(what, measured, target, bound);
    if (measured > bound) {
      throw new HarnessFailure("A bound was exceeded that holds on any machine. " + comparison);
    } else if (measured <= target) {
      output.accept(comparison);
    } else if (enforced) {
      throw new HarnessFailure("A speed target was missed. " + comparison);
    } else {
      output.accept("MISSED, which fails only with COXSWAIN_SPEED_TARGETS=1: " + comparison);
    }
  }
}
