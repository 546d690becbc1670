package io.coxswain.server.cluster.bootstrap;

import io.coxswain.raft.Entry;
import io.coxswain.raft.Timing;
import io.coxswain.server.cluster.state.AppliedState;
import io.coxswain.server.cluster.state.StateDirectory;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.apply.WaitingClients;
import io.coxswain.server.statemachine.apply.WorkObserver;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.watch.AppliedRevision;
import io.coxswain.server.statemachine.watch.WatchFeed;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/// The state store of a stopped member.
final class StoredState {
  private StoredState() {}

  /// Durably applies those of the entries that the store lacks.
  static AppliedMetadata apply(
      SimulatedDisk disk, SeededRandomness random, Timing timing, List<Entry> entries)
      throws IOException {
    return applyAndRead(disk, random, timing, entries, AppliedState::appliedMetadata);
  }

  /// Like [#apply], but returns the revision.
  static long revisionAfter(
      SimulatedDisk disk, SeededRandomness random, Timing timing, List<Entry> entries)
      throws IOException {
    return applyAndRead(disk, random, timing, entries, AppliedState::currentRevision);
  }

  private static <T> T applyAndRead(
      SimulatedDisk disk,
      SeededRandomness random,
      Timing timing,
      List<Entry> entries,
      Function<AppliedState, T> read)
      throws IOException {
    WatchFeed nobody =
        new WatchFeed() {
          @Override
          public void onApplied(List<AppliedRevision> revisions) {}

          @Override
          public void restartAt(long revision) {}
        };
    try (AppliedState state =
        new AppliedState(
            ModelStateStore.on(disk, random),
            new StateDirectory(disk).recoverCurrent(0),
            new ReplicatedState.StateMachineDependencies(
                new LeaseStore(() -> {}, MemoryPlan.DEFAULT),
                nobody,
                WorkObserver.NONE,
                WaitingClients.ALL),
            timing,
            MemoryPlan.DEFAULT)) {
      state.applyAll(
          entries.stream()
              .filter(entry -> entry.index() > state.appliedMetadata().index())
              .toList());
      state.flush();
      return read.apply(state);
    }
  }
}
