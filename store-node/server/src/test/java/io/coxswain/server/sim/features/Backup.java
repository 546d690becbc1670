package io.coxswain.server.sim.features;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.backup.ExportedStore;
import io.coxswain.server.cluster.backup.LoadedSnapshot;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.server.cluster.state.AppliedState;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.sim.model.LogModel;
import io.coxswain.server.sim.model.StateCheck;
import io.coxswain.server.sim.model.StateModel;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.apply.WaitingClients;
import io.coxswain.server.statemachine.apply.WorkObserver;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.watch.AppliedRevision;
import io.coxswain.server.statemachine.watch.WatchFeed;
import java.io.IOException;
import java.util.List;

/// A snapshot file that was compared with the model.
record Backup(ByteString file, long index, StateModel state) {
  /// Loads a snapshot file as the backup tools do, replays the entries that follow it, and saves the result.
  static Backup replay(ByteString snapshot, List<ByteString> entries, LogModel log) {
    try {
      StateStore store = ExportedStore.emptyStore();
      try (Replica replica =
          new LoadedSnapshot(
              ExportedStore.fileOf(snapshot.toByteArray()),
              store,
              MemoryPlan.DEFAULT,
              store::close)) {
        ByteString file = snapshot;
        if (!entries.isEmpty()) {
          replica.apply(entries);
          ByteString.Output saved = ByteString.newOutput();
          replica.save(saved);
          file = saved.toByteString();
        }
        Backup backup = new Backup(file, replica.index(), log.step(replica.index()).state());
        backup.requireContent(store);
        return backup;
      }
    } catch (IOException failure) {
      throw new AssertionError("a backup cannot be loaded", failure);
    }
  }

  private void requireContent(StateStore store) {
    LeaseStore leases = new LeaseStore(() -> {}, MemoryPlan.DEFAULT);
    AppliedState opened =
        new AppliedState(
            new Loaded(store),
            "",
            new ReplicatedState.StateMachineDependencies(
                leases, new NoWatchers(), WorkObserver.NONE, WaitingClients.ALL),
            ExportedStore.TIMING,
            MemoryPlan.DEFAULT);
    new StateCheck("a backup", opened, state).requireEqual(leases.size(), leases::keysOf);
  }

  private record Loaded(StateStore store) implements StateStore.Opener {
    @Override
    public StateStore open(String directory) {
      return store;
    }

    @Override
    public void verify(String directory) {}
  }

  private static final class NoWatchers implements WatchFeed {
    @Override
    public void onApplied(List<AppliedRevision> revisions) {}

    @Override
    public void restartAt(long revision) {}
  }
}
