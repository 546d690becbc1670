package io.coxswain.server.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.storage.mvcc.RangeQuery;
import java.util.HashSet;
import java.util.Set;

/// All kinds of clients that a cluster has in one world, and what must hold of what they saw.
public final class Clients {
  private static final long NUMBERS_MAX = 1_000_000;

  private final SimulatedCluster cluster;
  private final CompactedBy compacts;
  private final boolean holdsLeases;
  private final Cohort cohort;
  private final RegisterClients registers;
  private final ChurnClient churn;
  private final LeaseClients leases;
  private final WatchClients watches;
  private final TwinClients twins;
  private final PastReads pastReads;
  private final ShortWatches shortWatches;

  /// What the clients before these have left in the cluster.
  ///
  /// @param number of clients that there were before
  /// @param counted by them
  /// @param askedToCompact revisions at which they asked for a compaction
  private record Cohort(int number, long counted, Set<Long> askedToCompact) {
    static final Cohort FIRST = new Cohort(0, 0, Set.of());
  }

  /// By whom history is compacted.
  public enum CompactedBy {
    NOBODY,
    CLIENTS,
    /// The leader does so by itself, as its flags say.
    MEMBERS
  }

  public Clients(SimulatedCluster cluster, CompactedBy compacts) {
    this(cluster, compacts, true);
  }

  public Clients(SimulatedCluster cluster, CompactedBy compacts, boolean holdsLeases) {
    this(cluster, compacts, holdsLeases, Cohort.FIRST);
  }

  private Clients(
      SimulatedCluster cluster, CompactedBy compacts, boolean holdsLeases, Cohort cohort) {
    this.holdsLeases = holdsLeases;
    this.cluster = cluster;
    this.compacts = compacts;
    this.cohort = cohort;
    registers = new RegisterClients(cluster, "w".repeat(cohort.number + 1), 3);
    churn = new ChurnClient(cluster, compacts == CompactedBy.CLIENTS);
    leases = new LeaseClients(cluster, holdsLeases ? 2 : 0, cohort.number * NUMBERS_MAX);
    watches = new WatchClients(cluster, 3);
    twins = new TwinClients(cluster, cohort.number * NUMBERS_MAX);
    pastReads = new PastReads(cluster, this::isAskedToCompact);
    shortWatches = new ShortWatches(cluster, 2);
  }

  /// Another client requests a compaction at this revision.
  public void expectCompaction(long revision) {
    churn.askedToCompact().add(revision);
  }

  private boolean isAskedToCompact(long revision) {
    return compacts == CompactedBy.MEMBERS
        || churn.askedToCompact().contains(revision)
        || cluster.firstEventFrom(revision) > revision
        || cohort.askedToCompact.contains(revision);
  }

  /// They go, for the cluster begins anew ([SimulatedCluster#beginAnew()]): nothing is held against that.
  public void leave() {
    stop();
    leases.leave();
    watches.leave();
    pastReads.leave();
    shortWatches.leave();
  }

  /// Others, who come to what these have left in a cluster that has a leader.
  public Clients successors(CompactedBy compacts) {
    Set<Long> asked = new HashSet<>(cohort.askedToCompact);
    asked.addAll(churn.askedToCompact());
    return new Clients(
        cluster, compacts, holdsLeases, new Cohort(cohort.number + 1, counter(), asked));
  }

  /// Nothing is written from now on.
  public void stop() {
    registers.stop();
    churn.stop();
    leases.stop();
    twins.stop();
  }

  /// Nothing goes wrong any more, and nobody else writes: all members come together in time, serve, and hold the same.
  public void awaitCalm() {
    cluster.await("all members stand at one entry", cluster::converged);
    cluster.await(
        "no lease is left", () -> cluster.members().stream().allMatch(LeaseClients::allGone));
    new LastRequests(cluster).await();
    cluster.await("all members stand at one entry", cluster::converged);
    cluster.requireEqualStates();
    cluster.await(
        "all watches have heard of everything",
        () -> watches.haveSeen(cluster.members().getFirst().state().currentRevision()));
  }

  /// What they saw could have happened, and they did see something.
  public void judge() {
    requireInOrder();
    assertThat(registers.history().acknowledgedWrites()).isPositive();
    assertThat(registers.history().reads()).isPositive();
    assertThat(counter() - cohort.counted)
        .as("increments")
        .isBetween(churn.counted(), churn.countedAtMost());
  }

  /// What they read and wrote in registers could have happened in one place.
  public void requireInOrder() {
    assertThat(registers.history().violations()).isEmpty();
  }

  private long counter() {
    return RegisterClients.valueOf(
        cluster
            .members()
            .getFirst()
            .state()
            .range(RangeQuery.ofKey(ByteString.copyFromUtf8(ChurnClient.COUNTER))));
  }
}
