package io.coxswain.server.sim.features;

import static io.coxswain.server.sim.model.AuthModel.ROOT;
import static io.coxswain.server.sim.model.KeyHistory.UNBOUNDED;

import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.server.sim.clients.AuthClients;
import io.coxswain.server.sim.clients.TenantClient;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.Membership.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

/// The clients of the features that a seed has drawn, until the run ends or the cluster is recovered or restored.
public final class Workload {
  private final Session session;
  private final AdminRequests admin;
  private final UserRequests accounts;
  private final BackupClient backups;
  private final Optional<AuthClients> users;
  private final Optional<TenantClient> tenants;
  private boolean stopped;

  /// @param compactions is told of each revision before its compaction is requested
  public Workload(
      SimulatedCluster cluster,
      Set<Feature> features,
      ModelObserver model,
      Coverage coverage,
      LongConsumer compactions) {
    session =
        new Session(
            cluster,
            features,
            model,
            new CheckedClient(cluster, model.log(), coverage),
            cluster.world().split());
    admin = new AdminRequests(session);
    backups = new BackupClient(session);
    boolean hasNoUsersYet = model.state().auth().revision() == 1;
    users =
        session.has(Feature.USERS) && hasNoUsersYet && session.random().chance(0.25)
            ? Optional.of(new AuthClients(cluster))
            : Optional.empty();
    tenants =
        session.has(Feature.TENANTS) && session.random().chance(0.4)
            ? Optional.of(new TenantClient(cluster))
            : Optional.empty();
    KeyRequests keys = new KeyRequests(session);
    accounts = new UserRequests(session, users.isEmpty());
    admin.keepDisarming();
    every(drawPause(200), keys::sendKeyRequest);
    every(drawPause(2_500), admin::send);
    every(
        drawPause(2_000),
        () ->
            cluster
                .anyRunning()
                .ifPresent(host -> new CheckedWatch(session, coverage, host).start()));
    with(Feature.USERS, 1_000, accounts::repair);
    with(Feature.USERS, drawPause(1_200), accounts::send);
    with(Feature.TENANTS, drawPause(4_000), admin::changeTenant);
    with(Feature.LEASES, drawPause(800), keys::sendLeaseRequest);
    with(Feature.LARGE_VALUES, 12_000, new LargeValues(session)::write);
    with(Feature.COMPACTION, drawPause(10_000), () -> keys.compact(compactions));
    with(Feature.BACKUPS, 12_000, backups::backUp);
    with(Feature.FEATURE_LEVELS, 15_000, admin::raiseLevel);
  }

  /// Each kind of request is five times as frequent in some runs.
  private long drawPause(long usualMillis) {
    return session.random().chance(0.25) ? usualMillis / 5 : usualMillis;
  }

  private void with(Feature feature, long meanMillis, Runnable action) {
    if (session.has(feature)) {
      every(meanMillis, action);
    }
  }

  /// Some pauses are very short, so that requests overlap and are applied in one group.
  private void every(long meanMillis, Runnable action) {
    long pauseMillisMax = session.random().chance(0.2) ? 1 : meanMillis * 5 / 2;
    session
        .cluster()
        .world()
        .after(
            1 + session.random().below(pauseMillisMax * 1_000_000),
            () -> {
              if (!stopped) {
                action.run();
                every(meanMillis, action);
              }
            });
  }

  /// Requests a membership change through the Cluster service.
  public void change(Change change, Runnable onSuccess) {
    Set<Feature> features = session.model().inEffect();
    admin.change(
        change,
        () -> {
          session.model().completed(Feature.MEMBERSHIP_CHANGES, features);
          onSuccess.run();
        });
  }

  Optional<Backup> newestBackup() {
    return backups.newest();
  }

  public void check() {
    tenants.ifPresent(TenantClient::check);
    session.model().checkAnyMember();
  }

  public void stop() {
    stopped = true;
    users.ifPresent(AuthClients::stop);
    tenants.ifPresent(TenantClient::stop);
  }

  /// After the last fault, every voter but a tie-breaker serves a write through its API, and no call has leaked memory.
  public void awaitService() {
    SimulatedCluster cluster = session.cluster();
    List<SimulatedHost> waiting = new ArrayList<>(cluster.voters());
    DeleteRangeRequest write =
        DeleteRangeRequest.newBuilder()
            .setKey(session.key())
            .setRangeEnd(UNBOUNDED)
            .setPrevKv(true)
            .build();
    cluster.await(
        "every voter serves its API",
        () -> {
          waiting.removeIf(host ->
              host.core().map(member -> member.monitor().attributes().isTieBreaker()).orElse(true));
          if (session.has(Feature.USERS)) {
            accounts.repair();
          }
          waiting.forEach(host ->
              session
                  .client()
                  .call(
                      host, ROOT, KVGrpc.getDeleteRangeMethod(), write, _ -> waiting.remove(host)));
          return waiting.isEmpty();
        });
    cluster.await("the memory of all responses is released", session.client()::holdsNoMemory);
  }
}
