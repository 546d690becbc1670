package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.clients.KeepAliveClient;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Checks three invariants of leases under a [LeaseFault]:
///
/// 1. A client that renews on time keeps its lease, through any member ([KeepAliveClient]).
/// 2. A renewal reflects every grant and revocation of its lease that was acknowledged before it.
/// 3. An abandoned lease expires.
///
/// Consecutive seeds go through the faults. The seed draws the other settings.
final class LeaseWorld {
  static final List<LeaseFault> FAULTS = List.of(LeaseFault.values());

  private static final Duration DURATION = Duration.ofSeconds(40);
  private static final long HELD_TTL_SECONDS = 4;
  private static final long ABANDONED_TTL_SECONDS = 8;
  private static final long ABANDONED = 100;
  private static final long PAUSE_NANOS_MAX = 400_000_000L;

  private final long seed;
  private final SimulatedCluster cluster;
  private final SeededRandomness random;
  private final LeaseFault fault;
  private final Duration stall;
  private final List<String> flags;
  private final List<KeepAliveClient> clients = new ArrayList<>();
  private long lastId = ABANDONED;
  private int checkedRevocations;

  LeaseWorld(long seed) {
    this.seed = seed;
    this.cluster = new SimulatedCluster(seed);
    this.random = cluster.world().split();
    this.fault = FAULTS.get((int) (seed % FAULTS.size()));
    this.stall = Duration.ofMillis(random.oneOf(List.of(1200, 1700, 3000, 6000)));
    List<String> names = List.of("a", "b", "c", "d", "e").subList(0, random.chance(0.3) ? 5 : 3);
    // With short timeouts, a stalled leader steps down before a renewal that waits for it is late.
    int longElectionMillis = fault == LeaseFault.LEADERS_APPLIER ? 3000 : 1000;
    this.flags =
        List.of(
            "--heartbeat-interval=50",
            "--election-timeout=" + random.oneOf(List.of(300, longElectionMillis)),
            "--feature-gates=LeaseCheckpoint=" + random.chance(0.3),
            names.stream()
                .map(name -> "%s=http://%s:2380".formatted(name, name))
                .collect(Collectors.joining(",", "--initial-cluster=", "")));
    names.forEach(name -> cluster.add(name, flags).start());
  }

  void run() {
    try {
      check();
    } catch (AssertionError failure) {
      throw new AssertionError(
          "seed %d: %s, stalls of %s, %s%n%s"
              .formatted(seed, fault, stall, flags, cluster.events()),
          failure);
    }
  }

  private void check() {
    cluster.await("a cluster", cluster::converged);
    cluster.run(Duration.ofMillis(8000 + random.below(2000)));
    for (SimulatedHost host : cluster.hosts()) {
      long id = clients.size() + 1L;
      grantAndWait(id, HELD_TTL_SECONDS);
      clients.add(new KeepAliveClient(cluster.world(), host, id, HELD_TTL_SECONDS));
    }
    grantAndWait(ABANDONED, ABANDONED_TTL_SECONDS);
    grantAndRevokeRepeatedly();

    long endNanos = cluster.world().nowNanos() + DURATION.toNanos();
    for (int round = 0; cluster.world().nowNanos() < endNanos; round++) {
      fault.runRound(cluster, round, stall);
    }

    assertThat(cluster.running().stream().map(member -> member.leases().list().contains(ABANDONED)))
        .as("whether the members still have the abandoned lease")
        .contains(false);
    assertThat(checkedRevocations).as("renewals after a revocation").isGreaterThan(10);
  }

  private void grantAndWait(long id, long ttlSeconds) {
    var granted =
        cluster
            .running()
            .getFirst()
            .requests()
            .propose(RequestKind.LEASE_GRANT, grant(id, ttlSeconds));
    cluster.await("a grant", granted::isDone);
    var _ = granted.join();
  }

  /// Renews a new lease right after its grant, and again right after its revocation.
  private void grantAndRevokeRepeatedly() {
    long id = ++lastId;
    long ttlSeconds = 2 * DURATION.toSeconds();
    Runnable revoke =
        () ->
            propose(
                RequestKind.LEASE_REVOKE,
                LeaseRevokeRequest.newBuilder().setID(id).build(),
                () -> requireRenewal(id, 0, "revocation", () -> checkedRevocations++));
    propose(
        RequestKind.LEASE_GRANT,
        grant(id, ttlSeconds),
        () -> requireRenewal(id, ttlSeconds, "grant", () -> later(revoke)));
    later(this::grantAndRevokeRepeatedly);
  }

  private void requireRenewal(long id, long expectedTtl, String after, Runnable next) {
    random
        .oneOf(clients)
        .renewOnce(
            id,
            ttl -> {
              assertThat(ttl).as("the TTL of a renewal after the " + after).isEqualTo(expectedTtl);
              next.run();
            });
  }

  private void propose(RequestKind kind, Message request, Runnable onAcknowledged) {
    cluster.call(
        cluster.anyHost(),
        member -> member.requests().propose(kind, request),
        (_, failure) -> {
          if (failure == null) {
            onAcknowledged.run();
          }
        });
  }

  private void later(Runnable action) {
    cluster.world().after(1 + random.below(PAUSE_NANOS_MAX), action);
  }

  private static LeaseGrantRequest grant(long id, long ttlSeconds) {
    return LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds).build();
  }
}
