package io.coxswain.server.limits.pacing;

import io.coxswain.server.limits.memory.Holder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Paces the holders that a test names, by the number of charges.
public final class FakePacing implements Pacing {
  private final Map<Holder, Integer> allowances = new ConcurrentHashMap<>();

  /// The holder must wait after this many more charges.
  public void allow(Holder holder, int charges) {
    allowances.put(holder, charges);
  }

  public void stop() {
    allowances.clear();
  }

  @Override
  public boolean hasCompetingUsers() {
    return isPacing();
  }

  @Override
  public boolean isPacing() {
    return !allowances.isEmpty();
  }

  @Override
  public boolean mustWait(Holder holder, Work work) {
    return allowances.getOrDefault(holder, 1) <= 0;
  }

  @Override
  public void charge(Holder holder, Work work, long nanos) {
    allowances.computeIfPresent(holder, (_, left) -> left - Long.signum(nanos));
  }

  @Override
  public void runAndCharge(Holder holder, Work work, Runnable task) {
    charge(holder, work, 1);
    task.run();
  }
}
