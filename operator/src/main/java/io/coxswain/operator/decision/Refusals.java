package io.coxswain.operator.decision;

import io.coxswain.api.retry.Backoff;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterMemory.Refusal;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Exponential backoff for refused steps, which lets other rules act in the meantime. A spec change
/// ends the backoff, because it may have fixed the cause.
public final class Refusals {
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(1));

  private Refusals() {}

  /// Returns the memory updated with the outcome of a step.
  ///
  /// @param refusal why the step was refused; empty if it succeeded
  public static ClusterMemory withOutcome(
      ClusterMemory memory, ClusterView view, Step step, Optional<String> refusal) {
    Map<String, Refusal> refused = new HashMap<>(memory.refused());
    refused
        .values()
        .removeIf(old -> view.upMillis() - old.atMillis() > 2 * BACKOFF.max().toMillis());
    int before = consecutiveCount(memory, step);
    refused.remove(step.key());
    refusal.ifPresent(why ->
        refused.put(step.key(), new Refusal(why, before + 1, view.upMillis(), view.generation())));
    return memory.withRefused(refused);
  }

  /// How often a step was refused in a row.
  public static int consecutiveCount(ClusterMemory memory, Step step) {
    return Optional.ofNullable(memory.refused().get(step.key())).map(Refusal::times).orElse(0);
  }

  /// Why a step was refused when it was last tried.
  public static Optional<String> lastReason(ClusterView view, Step step) {
    return Optional.ofNullable(view.memory().refused().get(step.key())).map(Refusal::why);
  }

  /// Whether a step was refused too recently to be retried.
  public static boolean isBackingOff(ClusterView view, Step step) {
    return !remainingBackoff(view, step).isZero();
  }

  /// Returns the given decision, or a [Decision.Wait] if its step was refused too recently to be
  /// retried.
  public static Decision applyBackoff(ClusterView view, Decision.Act act) {
    Duration backoff = remainingBackoff(view, act.step());
    return backoff.isZero()
        ? act
        : new Decision.Wait(
            Reason.WAITING_FOR_STORE,
            "%s: %s".formatted(act.message(), lastReason(view, act.step()).orElse("refused")),
            backoff);
  }

  private static Duration remainingBackoff(ClusterView view, Step step) {
    Refusal refusal = view.memory().refused().get(step.key());
    if (refusal == null || refusal.generation() != view.generation()) {
      return Duration.ZERO;
    }
    long pause = BACKOFF.after(refusal.times()).toMillis();
    return Duration.ofMillis(Math.max(0, refusal.atMillis() + pause - view.upMillis()));
  }
}
