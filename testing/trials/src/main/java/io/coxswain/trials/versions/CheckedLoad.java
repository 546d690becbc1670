package io.coxswain.trials.versions;

import io.coxswain.harness.MemberProcess;
import io.coxswain.history.KvHistory;
import io.coxswain.history.LeaseHistory;
import io.coxswain.history.kv.EventHistory;
import io.coxswain.trials.TrialFailed;
import io.coxswain.trials.workload.Chronicle;
import io.coxswain.trials.workload.Clients;
import io.coxswain.trials.workload.LeaseHolders;
import io.coxswain.trials.workload.Leases;
import io.coxswain.trials.workload.Watchers;

/// Clients that write, read, watch and hold leases, and the check of their history.
public final class CheckedLoad implements AutoCloseable {
  /// Slow, so that the backup agent can restart before the members discard the entries that it needs.
  private static final Clients.Load LOAD = new Clients.Load("key/", 3, 2, 80);

  private static final int WATCHERS = 2;
  private static final int LEASE_HOLDERS = 2;
  private static final int WRITES_PER_STEP = 10;

  private final KvHistory history = new KvHistory();
  private final LeaseHistory leases = new LeaseHistory();
  private final Chronicle chronicle = new Chronicle();
  private final MixedCluster cluster;
  private final Clients clients;
  private final Watchers watchers;
  private final LeaseHolders holders;
  private boolean stopped;

  /// Starts the clients. The cluster must never have been compacted.
  public CheckedLoad(MixedCluster cluster) {
    this.cluster = cluster;
    clients = new Clients(cluster.members(), LOAD, history);
    watchers = new Watchers(cluster.members(), WATCHERS, history);
    holders = new LeaseHolders(cluster.members(), LEASE_HOLDERS, leases);
  }

  /// Waits until the cluster has acknowledged more of the clients' writes.
  public void awaitProgress() throws InterruptedException {
    long goal = clients.writes() + WRITES_PER_STEP;
    cluster.poller().until("the clients' writes", () -> clients.writes() >= goal);
  }

  /// Compacts the older half of the history through a member, after recording it for the check.
  public void compact(MemberProcess member) throws InterruptedException {
    long revision = chronicle.catchUp(member) / 2;
    cluster
        .poller()
        .until(
            "the compaction to revision " + revision,
            () -> {
              var _ = member.readIndex();
              if (member.hash(0).getCompactRevision() < revision) {
                chronicle.compact(member, revision);
              }
              return true;
            });
  }

  /// Stops the clients, waits until their leases have expired, and checks all that they saw.
  ///
  /// @return what was checked
  /// @throws TrialFailed on a violation
  public String finish() throws InterruptedException {
    close();
    Leases.awaitEnd(cluster.processes(), SampleData::isLease);
    cluster.processes().settle();
    chronicle.catchUp(cluster.members().getFirst());
    EventHistory events = chronicle.history();
    TrialFailed.unlessRight("the history", history.judge(events));
    Leases.judge(leases, events.events());
    return "%d acknowledged writes, %d reads, %d requests with an unknown outcome, %d watches, %d lease checks and %d events"
        .formatted(
            clients.writes(),
            clients.reads(),
            clients.unknown(),
            history.watches().size(),
            leases.looks(),
            events.events().size());
  }

  @Override
  public void close() {
    if (!stopped) {
      stopped = true;
      clients.close();
      holders.close();
      watchers.close();
    }
  }
}
