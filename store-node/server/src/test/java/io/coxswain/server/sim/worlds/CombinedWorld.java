package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.clients.Clients;
import io.coxswain.server.sim.clients.Clients.CompactedBy;
import io.coxswain.server.sim.cluster.MembershipFaults;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedFaults;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.features.ClusterRestore;
import io.coxswain.server.sim.features.Coverage;
import io.coxswain.server.sim.features.Feature;
import io.coxswain.server.sim.features.ModelObserver;
import io.coxswain.server.sim.features.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A run with the features and administrative actions that its seed draws. Faults strike all the time.
///
/// Each recovery or restore ends a phase. It may lose acknowledged writes, so the next phase has new clients, and the model continues
/// from the state that must have survived.
final class CombinedWorld {
  private static final Duration TROUBLE = Duration.ofMinutes(2);
  private static final Duration CALM = Duration.ofSeconds(10);
  private static final Duration CHECK_EVERY = Duration.ofSeconds(2);
  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

  /// The flags of the initial members in a run with a tie-breaker. Members that join later have no site.
  private static final List<List<String>> SITES =
      List.of(
          List.of("--site=east", "--site-role=preferred"),
          List.of("--site=west"),
          List.of("--site=north", "--site-role=tie-breaker"),
          List.of("--site=east"),
          List.of("--site=west"));

  private final long seed;
  private final SimulatedCluster cluster;
  private final Coverage coverage;
  private final Set<Feature> features;
  private final SeededRandomness random;
  private final ModelObserver model;
  private final CompactedBy compactedBy;
  private final List<String> flags;
  private final LostQuorumWorld recoveries;

  /// The feature level that the cluster must reach by itself: the latest if it is new, or that of its backup.
  private int initialLevel = FeatureLevel.HIGHEST.number();

  CombinedWorld(long seed, SimulatedCluster cluster, Coverage coverage) {
    this.seed = seed;
    this.cluster = cluster;
    this.coverage = coverage;
    this.features = Feature.drawnBy(seed);
    this.random = cluster.world().split();
    this.model = new ModelObserver(cluster, coverage);
    this.recoveries = new LostQuorumWorld(cluster, model);
    CompactedBy compactor = random.chance(0.33) ? CompactedBy.MEMBERS : CompactedBy.CLIENTS;
    this.compactedBy = features.contains(Feature.COMPACTION) ? compactor : CompactedBy.NOBODY;
    this.flags =
        List.of(
            "--snapshot-count=" + (10 + random.below(5) * 40),
            "--snapshot-catchup-entries=" + (5 + random.below(3) * 50),
            "--auto-compaction-retention=" + (compactedBy == CompactedBy.MEMBERS ? "5s" : "0"));
  }

  void run() {
    bootstrap();
    SimulatedFaults faults = new SimulatedFaults(cluster);
    List<Feature> actions = drawActions();
    Duration length = TROUBLE.dividedBy(actions.size() + 1L);
    List<Phase> phases = new ArrayList<>();
    phases.add(new Phase(new Clients(cluster, compactedBy, features.contains(Feature.LEASES))));
    for (Feature action : actions) {
      phases.getLast().spend(length);
      phases.getLast().endBy(action).ifPresent(phases::add);
    }
    Phase last = phases.getLast();
    last.spend(length);
    faults.end();
    last.settle();
    phases.forEach(phase -> phase.clients.requireInOrder());
    requireNoRefusals(phases);
    recoveries.requireApart();
    cluster.await(
        "the cluster has its initial feature level",
        () -> model.log().state().level() >= initialLevel);
    cluster.await(
        "a member leads that is no tie-breaker",
        () ->
            cluster
                .leader()
                .flatMap(SimulatedHost::core)
                .flatMap(leader -> leader.membership().current().byId(leader.memberId()))
                .filter(leader -> !leader.isTieBreaker())
                .isPresent());
  }

  private void bootstrap() {
    cluster.note("run", "draws " + features);
    cluster.observeWith(model);
    if (features.contains(Feature.LARGE_VALUES)) {
      cluster.useMemory(MemoryPlan.forLimit(384));
    }
    List<SimulatedHost> hosts = addInitialMembers("", Simulation.size(seed));
    if (features.contains(Feature.FEATURE_LEVELS)) {
      initialLevel = FeatureLevel.LOWEST.number();
      hosts.forEach(host -> host.restartAt(FeatureLevel.LOWEST));
      cluster.await("the cluster is bootstrapped", cluster::converged);
      hosts.forEach(host -> host.restartAt(FeatureLevel.HIGHEST));
    }
    hosts.forEach(SimulatedHost::start);
  }

  private List<SimulatedHost> addInitialMembers(String suffix, int count) {
    List<String> names = NAMES.stream().limit(count).map(name -> name + suffix).toList();
    String all =
        names.stream()
            .map(name -> name + "=http://" + name + ":2380")
            .collect(Collectors.joining(","));
    List<SimulatedHost> hosts = new ArrayList<>();
    for (String name : names) {
      List<String> own = new ArrayList<>(flags);
      own.add("--initial-cluster=" + all);
      if (features.contains(Feature.TIE_BREAKER)) {
        own.addAll(SITES.get(hosts.size()));
      }
      hosts.add(cluster.add(name, own));
    }
    return hosts;
  }

  /// In random order, and sometimes twice.
  private List<Feature> drawActions() {
    List<Feature> actions = new ArrayList<>();
    for (Feature action : List.of(Feature.RECOVERY, Feature.RESTORE)) {
      for (int left = random.chance(0.25) ? 2 : 1; left > 0 && features.contains(action); left--) {
        actions.add(random.below(actions.size() + 1), action);
      }
    }
    return actions;
  }

  private void requireNoRefusals(List<Phase> phases) {
    List<SimulatedHost> victims =
        phases.stream()
            .flatMap(phase -> phase.changes.stream())
            .flatMap(changes -> changes.victims().stream())
            .toList();
    cluster.reachableHosts().stream()
        .filter(host -> !victims.contains(host))
        .flatMap(host -> host.refusal().stream())
        .forEach(why -> assertThat(why.code()).as("%s", why).isEqualTo(FaultCode.MEMBER_REMOVED));
  }

  private final class Phase {
    private final Clients clients;
    private final Workload workload;
    private final Optional<MembershipFaults> changes;

    Phase(Clients clients) {
      this.clients = clients;
      workload = new Workload(cluster, features, model, coverage, clients::expectCompaction);
      changes =
          features.contains(Feature.MEMBERSHIP_CHANGES)
              ? Optional.of(new MembershipFaults(cluster, flags))
              : Optional.empty();
      changes.ifPresent(faults -> faults.alsoSendThrough(workload::change));
    }

    void spend(Duration time) {
      for (long left = time.dividedBy(CHECK_EVERY); left > 0; left--) {
        cluster.run(CHECK_EVERY);
        cluster.requireEqualStates();
        workload.check();
      }
    }

    /// Returns the next phase, or nothing if no member is fit for a recovery.
    Optional<Phase> endBy(Feature action) {
      if (action == Feature.RESTORE) {
        leave();
        initialLevel =
            new ClusterRestore(cluster, model)
                .run(
                    workload,
                    () ->
                        addInitialMembers(
                            Integer.toString(cluster.hosts().size()), random.chance(0.3) ? 1 : 3));
      } else {
        Optional<SimulatedHost> survivor =
            recoveries.chooseSurvivor(
                host -> changes.stream().allMatch(faults -> faults.hasSpared(host)));
        if (survivor.isEmpty()) {
          return Optional.empty();
        }
        leave();
        recoveries.recoverFrom(survivor.get());
      }
      return Optional.of(new Phase(clients.successors(compactedBy)));
    }

    private void leave() {
      clients.leave();
      workload.stop();
      changes.ifPresent(MembershipFaults::leave);
    }

    void settle() {
      changes.ifPresent(MembershipFaults::end);
      cluster.run(CALM);
      clients.stop();
      workload.stop();
      clients.awaitCalm();
      clients.judge();
      cluster.running().forEach(model::requireState);
      workload.awaitService();
    }
  }
}
