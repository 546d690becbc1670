package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.cluster.SimulatedLife;
import io.coxswain.server.sim.features.Feature;
import io.coxswain.server.sim.features.ModelObserver;
import io.coxswain.server.sim.model.LogModel;
import io.coxswain.server.sim.model.Step;
import io.coxswain.server.statemachine.apply.LevelEntries;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.server.statemachine.membership.MemberList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Loses all members but one, permanently or only from sight, and recovers the quorum from that one, perhaps with a power cut in the
/// middle. Members that were only out of sight continue as the old cluster.
///
/// Acknowledged writes may be lost, but with `--recover-quorum` none that the survivor had applied. No member of one cluster accepts a
/// message from the other (`SimulatedLinks`).
final class LostQuorumWorld {
  private static final Duration RESTART = Duration.ofSeconds(3);
  private static final int CUT_WITHIN_CHANGES = 60;

  private final SimulatedCluster cluster;
  private final ModelObserver model;
  private final SeededRandomness random;
  private final List<SimulatedHost> outOfSight = new ArrayList<>();
  private final Set<String> survivors = new HashSet<>();

  LostQuorumWorld(SimulatedCluster cluster, ModelObserver model) {
    this.cluster = cluster;
    this.model = model;
    this.random = cluster.world().split();
  }

  /// Any running member that knows of itself and of others. It may lag, or be a learner or a tie-breaker.
  Optional<SimulatedHost> chooseSurvivor(Predicate<SimulatedHost> isIntact) {
    List<SimulatedHost> fit =
        cluster.hosts().stream()
            .filter(host -> host.core().filter(LostQuorumWorld::isOneOfSeveral).isPresent())
            .filter(isIntact)
            .toList();
    return fit.isEmpty() ? Optional.empty() : Optional.of(random.oneOf(fit));
  }

  private static boolean isOneOfSeveral(MemberCore.Running member) {
    MemberList members = member.state().appliedMetadata().members();
    return members.contains(member.memberId()) && members.members().size() > 1;
  }

  void recoverFrom(SimulatedHost survivor) {
    MemberCore.Running left = survivor.core().orElseThrow();
    long applied = left.state().appliedMetadata().index();
    LogModel before = model.log();
    long highest = before.state().keys().revision();
    Optional<Step> earlier = lastRecoveryIn(before);
    Set<Feature> features = model.inEffect();
    String flag = loseOthers(survivor, left.clusterId());
    cluster.note(survivor.name(), "recovers the quorum with " + flag);
    cluster.beginAnew();
    model.expectRecovery();
    survivor.recoverBy(flag);
    if (random.chance(0.5)) {
      survivor.disk().trouble().cutPowerAfter(random.below(CUT_WITHIN_CHANGES));
    }
    if (left.monitor().attributes().isTieBreaker()) {
      survivor.restartWith(List.of("--site-role=full"));
    }
    cluster.await(
        "the survivor goes on alone",
        () -> {
          survivor.start();
          return survivor.core().isPresent() && cluster.converged();
        });
    survivor.recovered();
    keepRunning(survivor);
    MemberCore.Running alone = survivor.core().orElseThrow();
    // etcd's flag cuts what the disk does not know to be committed, up to 100 ms of it.
    boolean keepsAll = !flag.equals("--force-new-cluster");
    if (keepsAll) {
      assertThat(alone.state().appliedMetadata().index()).isGreaterThan(applied);
      assertThat(model.log().step(applied).reply()).isEqualTo(before.step(applied).reply());
    }
    lastRecoveryIn(model.log())
        .filter(step -> !earlier.map(Step::request).equals(Optional.of(step.request())))
        .ifPresent(step -> requireRevisionAbove(highest, step, keepsAll));
    assertThat(alone.clusterId() != left.clusterId()).isEqualTo(keepsAll);
    assertThat(alone.memberId()).isEqualTo(left.memberId());
    assertThat(alone.state().appliedMetadata().conf().voters()).containsExactly(alone.memberId());
    cluster.count(Mark.QUORUM_RECOVERED);
    model.completed(Feature.RECOVERY, features);
  }

  private static Optional<Step> lastRecoveryIn(LogModel log) {
    return log.since(0).reversed().stream()
        .filter(step -> step.request() instanceof FeatureLevelChange change && change.getRecovery())
        .findFirst();
  }

  /// The level counts as it was at the recovery, because a new cluster may raise it afterwards.
  ///
  /// @param always whether the revision must be raised even if no write is lost
  private void requireRevisionAbove(long highest, Step recovery, boolean always) {
    if (recovery.state().level() < LevelEntries.BUMP_LEVEL.number()) {
      return;
    }
    var keys = recovery.state().keys();
    if (always
        || (recovery.request() instanceof FeatureLevelChange change
            && change.getBumpRevision() > 0)) {
      assertThat(keys.compacted())
          .as("compacted above all revisions in use")
          .isGreaterThan(highest);
      cluster.skippedTo(keys.compacted(), false);
    } else {
      assertThat(keys.revision()).as("a revision that is kept").isGreaterThanOrEqualTo(highest);
    }
  }

  /// Returns a flag that suits the way in which they were lost.
  private String loseOthers(SimulatedHost survivor, long clusterId) {
    boolean continues = outOfSight.isEmpty() && random.chance(0.4);
    for (SimulatedHost host : cluster.reachableHosts()) {
      if (host == survivor) {
        continue;
      }
      if (continues && host.hasTakenPart()) {
        host.setAside();
        outOfSight.add(host);
      } else {
        host.goForGood();
      }
    }
    // The other two flags refuse a second recovery from the same member.
    if (!survivors.add(survivor.name()) || random.chance(0.25)) {
      return "--quorum-survivors=%x=%s".formatted(clusterId, survivor.name());
    }
    return continues || random.chance(0.4) ? "--recover-quorum" : "--force-new-cluster";
  }

  /// The power cut may come later than the recovery.
  private void keepRunning(SimulatedHost host) {
    cluster
        .world()
        .after(
            RESTART.toNanos(),
            () -> {
              host.start();
              keepRunning(host);
            });
  }

  /// The members that were out of sight are not members here. If they have a quorum, they elect a leader of their own.
  void requireApart() {
    List<String> addresses = outOfSight.stream().map(SimulatedHost::peerUrl).toList();
    cluster.await("a member leads", () -> !cluster.members().isEmpty());
    assertThat(cluster.members().getFirst().membership().current().members())
        .flatMap(Membership.Member::peerUrls)
        .noneMatch(addresses::contains);
    if (oldClusterHasQuorum()) {
      cluster.await(
          "the old cluster has a leader of its own",
          () -> oldMembers().stream().anyMatch(SimulatedCluster::leads) || !oldClusterHasQuorum());
      cluster.count(Mark.OLD_CLUSTER_GOES_ON);
    }
  }

  private List<MemberCore.Running> oldMembers() {
    return outOfSight.stream()
        .flatMap(host -> host.life().flatMap(SimulatedLife::core).stream())
        .toList();
  }

  /// Whether each of them knows a membership in which the running ones are a quorum.
  private boolean oldClusterHasQuorum() {
    List<Long> running = oldMembers().stream().map(MemberCore.Running::memberId).toList();
    return !running.isEmpty()
        && oldMembers().stream()
            .map(member -> member.state().appliedMetadata().conf().voters())
            .allMatch(
                voters -> voters.stream().filter(running::contains).count() > voters.size() / 2);
  }
}
