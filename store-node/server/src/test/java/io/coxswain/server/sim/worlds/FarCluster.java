package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Three members that bootstrap with the same round trip between any two, and a stopwatch that counts round trips.
final class FarCluster {
  private static final long MILLI = 1_000_000;
  private static final String INITIAL_CLUSTER =
      "--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380";

  /// Simulated disks, schedulers and networks add a few milliseconds to each step.
  private static final long NOISE_MILLIS = 60;

  final SimulatedCluster cluster;
  private final long roundTripMillis;
  private final List<String> flags;

  /// Returns when the members have measured their links and tuning, if it is on, has followed.
  FarCluster(long seed, long roundTripMillis, List<String> flags) {
    this.cluster = new SimulatedCluster(seed);
    this.roundTripMillis = roundTripMillis;
    this.flags = flags;
    List<String> names = List.of("a", "b", "c", "d");
    for (String from : names) {
      names.forEach(to -> cluster.network().slowDown(from, to, roundTripMillis * MILLI / 2));
    }
    names.subList(0, 3).forEach(name -> start(name, INITIAL_CLUSTER));
    await("bootstrap", () -> cluster.converged() && allPublished());
    cluster.run(Duration.ofSeconds(30).plusMillis(20 * roundTripMillis));
  }

  /// Starts the member `d`, which must have been added.
  SimulatedHost join() {
    return start("d", INITIAL_CLUSTER + ",d=http://d:2380", "--initial-cluster-state=existing");
  }

  private SimulatedHost start(String name, String... more) {
    List<String> all = new ArrayList<>(flags);
    all.addAll(List.of(more));
    SimulatedHost host = cluster.add(name, all);
    host.start();
    return host;
  }

  /// Whether every running member has applied all that the leader has committed. A member that was added need not run.
  boolean allApplied() {
    long commit = leader().consensus().view().commit();
    return cluster.running().stream()
        .allMatch(member -> member.state().appliedMetadata().index() == commit);
  }

  boolean allPublished() {
    return cluster.running().stream()
        .allMatch(member -> member.monitor().whenAttributesPublished().isDone());
  }

  MemberCore.Running leader() {
    return cluster.leader().flatMap(SimulatedHost::core).orElseThrow();
  }

  MemberCore.Running follower() {
    return cluster.running().stream()
        .filter(member -> !SimulatedCluster.leads(member))
        .findFirst()
        .orElseThrow();
  }

  void await(String what, BooleanSupplier done) {
    Duration timeout = Duration.ofSeconds(30).plusMillis(60 * roundTripMillis);
    assertThat(cluster.runUntil(timeout, done)).as(() -> what + "\n" + cluster.events()).isTrue();
  }

  /// Returns the result of a request that must succeed.
  <T> T complete(String what, CompletableFuture<T> request) {
    await(what, request::isDone);
    assertThat(request).as(what).isCompleted();
    return request.resultNow();
  }

  /// Asserts that a request succeeds after this many round trips, and returns its result.
  <T> T takes(double roundTrips, String what, Supplier<CompletableFuture<T>> request) {
    return takesEach(roundTrips, what, 1, request).getFirst();
  }

  /// The same for requests that begin at short intervals, so that they overlap.
  <T> List<T> takesEach(
      double roundTrips, String what, int count, Supplier<CompletableFuture<T>> request) {
    await("the end of earlier requests", cluster::converged);
    List<Long> millis = new ArrayList<>();
    List<CompletableFuture<T>> running = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long began = cluster.world().nowNanos();
      running.add(
          request
              .get()
              .whenComplete((_, _) -> millis.add((cluster.world().nowNanos() - began) / MILLI)));
      cluster.run(Duration.ofMillis(1 + roundTripMillis / 7));
    }
    List<T> results = running.stream().map(each -> complete(what, each)).toList();
    long least = Math.round(roundTrips * roundTripMillis);
    long most = least + roundTripMillis / 10 + NOISE_MILLIS;
    assertThat(millis)
        .as("milliseconds for %s, expected to take %s round trips", what, roundTrips)
        .allSatisfy(each -> assertThat(each).isBetween(least, most));
    return results;
  }
}
