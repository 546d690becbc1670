package io.coxswain.server.sim.features;

import static io.coxswain.server.sim.model.AuthModel.ROOT;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.model.LogModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Downloads a snapshot from any member, reads the log behind it from others, and replays that log to a random entry.
final class BackupClient {
  private static final int READS_MAX = 8;
  private static final long PAUSE_NANOS_MAX = 700_000_000L;

  private final Session session;
  private final LogModel log;
  private Optional<Backup> newest = Optional.empty();

  BackupClient(Session session) {
    this.session = session;
    this.log = session.model().log();
  }

  Optional<Backup> newest() {
    return newest;
  }

  void backUp() {
    session
        .client()
        .call(
            ROOT,
            MaintenanceGrpc.getSnapshotMethod(),
            SnapshotRequest.getDefaultInstance(),
            response ->
                follow(
                    Backup.replay(response.getBlob(), List.of(), log),
                    new ArrayList<>(),
                    READS_MAX));
  }

  private void follow(Backup base, List<ByteString> entries, int readsLeft) {
    SimulatedCluster cluster = session.cluster();
    if (!isCurrent()) {
      return;
    }
    if (readsLeft == 0) {
      finish(base, entries);
    } else {
      cluster.call(
          cluster.anyHost(),
          member -> member.log().read(base.index() + entries.size() + 1),
          (response, _) -> {
            if (response != null) {
              entries.addAll(response.getEntriesList());
            }
            cluster
                .world()
                .after(
                    session.random().below(PAUSE_NANOS_MAX),
                    () -> follow(base, entries, readsLeft - 1));
          });
    }
  }

  /// False once the cluster is recovered or restored.
  private boolean isCurrent() {
    return log.equals(session.model().log());
  }

  private void finish(Backup base, List<ByteString> entries) {
    if (!entries.isEmpty()) {
      Backup backup =
          Backup.replay(
              base.file(), entries.subList(0, 1 + session.random().below(entries.size())), log);
      newest = Optional.of(backup);
      session.cluster().count(Mark.BACKUP_REPLAYED);
      session.model().completed(Feature.BACKUPS, session.model().inEffect(backup.state()));
    }
  }
}
