package io.coxswain.server.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coxswain.raft.Timing;
import io.coxswain.server.base.platform.SystemClock;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.node.SetOnce;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.apply.WaitingClients;
import io.coxswain.server.statemachine.apply.WorkObserver;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.watch.AppliedRevision;
import io.coxswain.server.statemachine.watch.WatchFeed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AppliedStateTest {
  private static final Timing TIMING = new Timing(0, 100_000_000, 1_000_000_000, 500_000_000);

  private final SeededRandomness random = new SeededRandomness(5);
  private final SimulatedDisk disk = new SimulatedDisk(random.split());
  private final StateStore.Opener stores = ModelStateStore.on(disk, random.split());

  @Test
  void whileASnapshotTakesItsPlaceItSaysSo() throws Exception {
    SetOnce<AppliedState> state = new SetOnce<>("the state");
    List<Boolean> during = new ArrayList<>();
    WatchFeed watchers =
        new Unwatched() {
          @Override
          public void restartAt(long revision) {
            during.add(state.get().isReplacing());
          }
        };
    state.set(state(stores, watchers));
    state.get().checkpoint("after");
    assertThat(state.get().isReplacing()).isFalse();

    state.get().replace("after");

    assertThat(during).containsExactly(true);
    assertThat(state.get().isReplacing()).isFalse();
    state.get().close();
  }

  /// The space watch asks twice a second, also while a snapshot takes the place of the state.
  @Test
  void whoIsAboutToUseFilesThatAreReplacedGetsTheNext() throws Exception {
    SetOnce<AppliedState> state = new SetOnce<>("the state");
    AtomicBoolean replacesNext = new AtomicBoolean();
    Clock readBeforeACheckpoint =
        new Clock() {
          @Override
          public long nanoTime() {
            if (replacesNext.compareAndSet(true, false)) {
              assertThatCode(() -> state.get().replace("after")).doesNotThrowAnyException();
            }
            return 0;
          }

          @Override
          public long wallMillis() {
            return 0;
          }
        };
    var witness = new TimedStateStores.StateStoreObserver(_ -> {}, _ -> {}, new AtomicLong());
    state.set(state(new TimedStateStores(stores, readBeforeACheckpoint, witness), new Unwatched()));
    state.get().checkpoint("after");
    replacesNext.set(true);
    state.get().checkpoint("of-the-next");
    assertThat(disk.exists("of-the-next")).isTrue();
    assertThat(replacesNext).isFalse();
    state.get().close();
  }

  private static class Unwatched implements WatchFeed {
    @Override
    public void onApplied(List<AppliedRevision> revisions) {}

    @Override
    public void restartAt(long revision) {}
  }

  private static AppliedState state(StateStore.Opener stores, WatchFeed watchers) {
    return new AppliedState(
        stores,
        "before",
        new ReplicatedState.StateMachineDependencies(
            new LeaseStore(() -> {}, MemoryPlan.DEFAULT),
            watchers,
            WorkObserver.NONE,
            WaitingClients.ALL),
        TIMING,
        MemoryPlan.DEFAULT);
  }

  @Test
  void viewsOfATimedStoreAreCountedWhileTheyAreOpen() throws Exception {
    AtomicLong open = new AtomicLong();
    List<Long> commits = new ArrayList<>();
    List<Long> copies = new ArrayList<>();
    TimedStateStores timed =
        new TimedStateStores(
            stores,
            new SystemClock(),
            new TimedStateStores.StateStoreObserver(commits::add, copies::add, open));
    try (StateStore store = timed.open("timed")) {
      try (StateStore.View one = store.view();
          StateStore.View other = store.view()) {
        assertThat(one).isNotSameAs(other);
        assertThat(open).hasValue(2);
      }
      assertThat(open).hasValue(0);
      try (StateStore.Batch batch = store.newBatch()) {
        store.write(batch);
      }
      assertThat(commits).hasSize(1);
      store.checkpoint("copy");
      assertThat(copies).hasSize(1);
    }
  }
}
