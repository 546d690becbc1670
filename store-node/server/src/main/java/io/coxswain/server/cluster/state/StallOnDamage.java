package io.coxswain.server.cluster.state;

import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.world.StateStore;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops the apply lane, but not the process, when an entry needs a corrupt record of the state
/// store. The entry cannot be skipped, but the cluster may still need this member's vote, its WAL
/// and its serializable reads. `DamageMonitor` decides whether the member keeps running for that
/// purpose.
public final class StallOnDamage<E> implements Lane<E> {
  private static final Logger LOG = LoggerFactory.getLogger(StallOnDamage.class);

  private final Lane<E> lane;
  private final Runnable onStall;
  private boolean stalled;

  public StallOnDamage(Lane<E> lane, Runnable onStall) {
    this.lane = lane;
    this.onStall = onStall;
  }

  @Override
  public void on(E event) {
    runUnlessStalled(() -> lane.on(event));
  }

  @Override
  public void endOfTurn() {
    runUnlessStalled(lane::endOfTurn);
  }

  @Override
  public long nextDeadlineNanos() {
    return stalled ? Long.MAX_VALUE : lane.nextDeadlineNanos();
  }

  @Override
  public void onDeadline() {
    runUnlessStalled(lane::onDeadline);
  }

  @Override
  public boolean runsOnCallerThread() {
    return lane.runsOnCallerThread();
  }

  private void runUnlessStalled(Runnable step) {
    if (stalled) {
      return;
    }
    try {
      step.run();
    } catch (UncheckedIOException failure) {
      StateStore.Damaged damage = StateStore.Damaged.findIn(failure).orElseThrow(() -> failure);
      stalled = true;
      LOG.atError()
          .addKeyValue("reason", damage.getMessage())
          .log("stopped applying entries, because the next one needs a damaged record");
      onStall.run();
    }
  }
}
