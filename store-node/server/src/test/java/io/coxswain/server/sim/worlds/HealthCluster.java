package io.coxswain.server.sim.worlds;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.Health;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.Membership.Change;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A cluster with an application that sends puts and linearizable reads to the members in turn, and skips those that say they are sick.
final class HealthCluster {

  static final long DISK_BYTES = 16 << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration INTERVAL = Duration.ofMillis(100);

  final SimulatedCluster cluster;

  /// The names of the members that have ever been sick since the cluster settled.
  final Set<String> everSick = new TreeSet<>();

  /// The start times of the requests that have failed or timed out.
  final List<Long> failedPuts = new ArrayList<>();

  final List<Long> failedReads = new ArrayList<>();
  private final List<String> flags = new ArrayList<>();
  private Predicate<SimulatedHost> isEndpoint = _ -> true;
  private int valueBytes = 1500;
  private int puts;

  HealthCluster(long seed, int size, long electionMillis, String... moreFlags) {
    cluster = new SimulatedCluster(seed);
    List<String> names = List.of("a", "b", "c", "d", "e").subList(0, size);
    flags.addAll(List.of(moreFlags));
    flags.addAll(
        List.of(
            "--election-timeout=" + electionMillis,
            "--heartbeat-interval=" + electionMillis / 10,
            names.stream()
                .map(name -> "%s=http://%s:2380".formatted(name, name))
                .collect(Collectors.joining(",", "--initial-cluster=", ""))));
    names.forEach(name -> cluster.add(name, flags).start());
    cluster.await("a cluster", cluster::converged);
    cluster.run(Duration.ofMillis(8000 + cluster.world().split().below(8000)));
  }

  /// Adds the learner `l`, and waits until it has caught up.
  SimulatedHost addLearner() {
    List<String> joining = new ArrayList<>(flags);
    joining.add(joining.removeLast() + ",l=http://l:2380");
    joining.add("--initial-cluster-state=existing");
    SimulatedHost learner = cluster.add("l", joining);
    Change add = new Change.Add(List.of(learner.peerUrl()), true);
    var added = leader().core().orElseThrow().membership().change(add, OptionalLong.empty());
    cluster.await("the learner is added", added::isDone);
    added.join();
    cluster.run(Duration.ofSeconds(1));
    learner.start();
    cluster.await("the learner has caught up", cluster::converged);
    return learner;
  }

  /// Gives all members disks whose reserve exceeds the WAL's preallocation, as real ones do, and
  /// makes the values large enough to fill their margin in seconds.
  void useRealisticDisks() {
    cluster.hosts().forEach(host -> host.disk().trouble().reportCapacity(DISK_BYTES));
    valueBytes = 10_000;
    cluster.run(Duration.ofSeconds(1));
  }

  /// Limits the application to these members.
  void useOnly(List<SimulatedHost> endpoints) {
    isEndpoint = endpoints::contains;
  }

  /// Runs the application, with values that need full-size packets.
  void use(Duration time) {
    for (long step = 0; step < time.dividedBy(INTERVAL); step++) {
      everSick.addAll(sick());
      List<SimulatedHost> serving =
          cluster.hosts().stream()
              .filter(isEndpoint)
              .filter(host -> host.core().isPresent() && !isSick(host))
              .toList();
      SimulatedHost host =
          serving.isEmpty() ? cluster.anyHost() : serving.get(puts % serving.size());
      PutRequest put =
          PutRequest.newBuilder()
              .setKey(ByteString.copyFromUtf8("key"))
              .setValue(ByteString.copyFromUtf8(++puts + "x".repeat(valueBytes)))
              .build();
      request(host, member -> member.requests().propose(RequestKind.PUT, put), failedPuts);
      request(host, member -> member.requests().awaitReadIndex(), failedReads);
      cluster.run(INTERVAL);
    }
  }

  private <T> void request(
      SimulatedHost host,
      Function<MemberCore.Running, CompletableFuture<T>> call,
      List<Long> failed) {
    long startNanos = cluster.world().nowNanos();
    CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
    cluster.call(host, call, (_, failure) -> succeeded.complete(failure == null));
    cluster
        .world()
        .after(
            TIMEOUT.toNanos(),
            () -> {
              if (!succeeded.getNow(false)) {
                failed.add(startNanos);
              }
            });
  }

  SimulatedHost leader() {
    return cluster.leader().orElseThrow();
  }

  List<SimulatedHost> others(SimulatedHost than) {
    return cluster.hosts().stream().filter(host -> host != than).toList();
  }

  long term() {
    return leader().core().orElseThrow().consensus().view().term();
  }

  List<String> sick() {
    return cluster.hosts().stream().filter(HealthCluster::isSick).map(SimulatedHost::name).toList();
  }

  private static boolean isSick(SimulatedHost host) {
    return host.core().isPresent() && health(host).getSickness() != Health.Sickness.NONE;
  }

  static Health health(SimulatedHost host) {
    return host.core().orElseThrow().health().health();
  }

  static List<String> causes(SimulatedHost host) {
    return health(host).getFindingsList().stream().map(Finding::getCause).toList();
  }
}
