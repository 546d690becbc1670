package io.coxswain.server.sim.worlds;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Campaign;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.diagnosis.ClusterTelemetry;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.Membership.Change;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Three members that have met, and what tests of their timing do to them.
final class TunedCluster {
  static final long MILLI = 1_000_000;
  final SimulatedCluster cluster;

  TunedCluster(long seed, String... flags) {
    cluster = new SimulatedCluster(seed);
    List<String> all = new ArrayList<>(List.of(flags));
    all.add("--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380");
    List.of("a", "b", "c").forEach(name -> cluster.add(name, all).start());
    cluster.await("a cluster", cluster::converged);
    seconds(ClusterTelemetry.WARM_UP_MILLIS / 1000 + 10);
  }

  void seconds(long count) {
    cluster.run(Duration.ofSeconds(count));
  }

  SimulatedHost leader() {
    return cluster.leader().orElseThrow();
  }

  MemberCore.Running leading() {
    return leader().core().orElseThrow();
  }

  List<SimulatedHost> followers() {
    return cluster.hosts().stream().filter(host -> host != leader()).toList();
  }

  long term() {
    return leading().consensus().view().term();
  }

  long electionMillis() {
    return leading().consensus().view().electionNanos() / MILLI;
  }

  Assessment assessment() {
    return leading().tuner().assessment();
  }

  List<String> harmful() {
    return assessment().getFindingsList().stream()
        .filter(Finding::getHarmful)
        .map(Finding::getCause)
        .toList();
  }

  /// Why the leader stood for election.
  Campaign.Trigger trigger() {
    return leading().tuner().telemetry().getCampaignsList().getLast().getTrigger();
  }

  void moveAway(SimulatedHost host, long roundTripMillis) {
    for (SimulatedHost other : cluster.hosts()) {
      cluster.network().slowDown(host.name(), other.name(), roundTripMillis * MILLI / 2);
      cluster.network().slowDown(other.name(), host.name(), roundTripMillis * MILLI / 2);
    }
  }

  void cutOff(SimulatedHost host) {
    for (SimulatedHost other : cluster.hosts()) {
      cluster.network().swallow(host.name(), other.name());
      cluster.network().swallow(other.name(), host.name());
    }
  }

  /// Removes a member, adds a learner on a new host, and promotes it.
  void replace(SimulatedHost old, String name) {
    change(new Change.Remove(old.core().orElseThrow().memberId()));
    String all =
        Stream.concat(cluster.hosts().stream().map(SimulatedHost::name), Stream.of(name))
            .filter(each -> !each.equals(old.name()))
            .map(each -> "%s=http://%s:2380".formatted(each, each))
            .collect(Collectors.joining(","));
    SimulatedHost host =
        cluster.add(name, List.of("--initial-cluster-state=existing", "--initial-cluster=" + all));
    change(new Change.Add(List.of(host.peerUrl()), true));
    host.start();
    seconds(10);
    change(new Change.Promote(host.core().orElseThrow().memberId()));
  }

  private void change(Change change) {
    var changed = leading().membership().change(change, OptionalLong.empty());
    cluster.await("a membership change", changed::isDone);
    var _ = changed.join();
  }

  static void pause(SimulatedHost host, long millis) {
    host.life().orElseThrow().lanes.pause(millis * MILLI);
  }

  static void stallLog(SimulatedHost host, long millis) {
    host.life().orElseThrow().lanes.stall("wal", millis * MILLI);
  }

  static void slowSyncs(SimulatedHost host, long millis) {
    host.disk()
        .trouble()
        .atEachSync(() -> host.life().orElseThrow().lanes.waitInTurn(millis * MILLI));
  }

  static CompletableFuture<Proposals.Applied> put(MemberCore.Running member) {
    return member
        .requests()
        .propose(
            RequestKind.PUT,
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build());
  }

  /// Whether a write through that member is acknowledged.
  boolean write(SimulatedHost host) {
    var answer = put(host.core().orElseThrow());
    return cluster.runUntil(Duration.ofSeconds(30), answer::isDone)
        && !answer.isCompletedExceptionally();
  }
}
