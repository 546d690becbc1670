package io.coxswain.harness;

import io.grpc.Status;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/// Compares measurements with targets that a slow machine can miss.
///
/// Every comparison is printed. A miss fails the test only with `COXSWAIN_SPEED_TARGETS=1` in the
/// environment, which `.ci/nightly` sets.
public final class SpeedTargets {
  public static final SpeedTargets OF_THIS_RUN =
      new SpeedTargets("1".equals(System.getenv("COXSWAIN_SPEED_TARGETS")), System.out::println);

  private static final Set<String> STALL_ERRORS =
      Set.of(
          "etcdserver: request timed out", "etcdserver: leader changed", "etcdserver: no leader");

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

  public void atMost(String what, Duration measured, Duration target) {
    atMost(what + ", in ms", measured.toMillis(), target.toMillis());
  }

  public void atMost(String what, long measured, long target) {
    String comparison = "%s: %d (target: at most %d)".formatted(what, measured, target);
    if (measured <= target) {
      output.accept(comparison);
    } else if (enforced) {
      throw new HarnessFailure("A speed target was missed. " + comparison);
    } else {
      output.accept("MISSED, which fails only with COXSWAIN_SPEED_TARGETS=1: " + comparison);
    }
  }
}
