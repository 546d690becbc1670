package io.coxswain.server.sim.features;

import io.coxswain.raft.Entry;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.cluster.MemberObserver;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.model.KeyModel;
import io.coxswain.server.sim.model.LogModel;
import io.coxswain.server.sim.model.StateCheck;
import io.coxswain.server.sim.model.StateModel;
import io.coxswain.server.statemachine.apply.Outcome;
import io.coxswain.server.statemachine.contract.Membership;
import java.util.EnumSet;
import java.util.Set;

/// Feeds the model with the entries that members commit, compares the members with it, and finds out which features are in effect.
public final class ModelObserver implements MemberObserver {
  private final SimulatedCluster cluster;
  private final Coverage coverage;
  private final Set<Feature> actions = EnumSet.noneOf(Feature.class);
  private LogModel log = new LogModel(0, StateModel.empty());
  private boolean forksAtNextStart;
  private boolean upgraded;

  public ModelObserver(SimulatedCluster cluster, Coverage coverage) {
    this.cluster = cluster;
    this.coverage = coverage;
  }

  public LogModel log() {
    return log;
  }

  StateModel state() {
    return log.state();
  }

  /// The next member that starts is the survivor of a quorum recovery.
  public void expectRecovery() {
    forksAtNextStart = true;
  }

  /// The members that start from now on belong to a restored cluster.
  void expectRestore(LogModel restored) {
    log = restored;
  }

  @Override
  public void started(MemberCore.Running member) {
    if (forksAtNextStart) {
      forksAtNextStart = false;
      log = log.forkAt(member.state().appliedMetadata().index());
    }
    requireState(member);
  }

  @Override
  public void committed(Entry entry) {
    log.committed(entry);
  }

  @Override
  public void applied(Entry entry, Outcome outcome) {
    log.requireOutcome(entry, outcome);
  }

  /// Compares one running member with the model.
  public void checkAnyMember() {
    cluster.anyRunning().flatMap(SimulatedHost::core).ifPresent(this::requireState);
    Set<Feature> features = inEffect();
    features.forEach(feature -> coverage.reached(feature, features));
  }

  public void requireState(MemberCore.Running member) {
    long index = member.state().appliedMetadata().index();
    // A member that joins a restored cluster is empty until it receives a snapshot.
    StateModel expected = index == 0 ? StateModel.empty() : log.step(index).state();
    new StateCheck("member %x".formatted(member.memberId()), member.state(), expected)
        .requireEqual(member.leases().count(), member.leases()::keys);
  }

  /// Records that an action has succeeded, after the earlier ones and with the features that the cluster had when it began.
  public void completed(Feature action, Set<Feature> features) {
    coverage.reached(action, features);
    coverage.reached(action, actions);
    actions.add(action);
  }

  /// A client has raised the level of a cluster that was in use.
  void upgraded() {
    upgraded = true;
  }

  public Set<Feature> inEffect() {
    return inEffect(state());
  }

  /// The features that show in a state, whatever the seed has drawn.
  Set<Feature> inEffect(StateModel state) {
    Set<Feature> features = EnumSet.allOf(Feature.class);
    features.removeIf(feature -> !shows(feature, state));
    return features;
  }

  private boolean shows(Feature feature, StateModel state) {
    KeyModel keys = state.keys();
    return switch (feature) {
      case USERS -> state.auth().isEnabled();
      case TENANTS ->
          state.tenants().values().stream()
              .anyMatch(each ->
                  each.isEnforced() && each.tenant().hasLimits() && !each.keys(keys).isEmpty());
      case LEASES -> keys.all().stream().anyMatch(each -> each.getLease() != 0);
      case LARGE_VALUES ->
          keys.all().stream().anyMatch(each -> each.getValue().size() >= LargeValues.BYTES);
      case COMPACTION -> keys.history().has(keys.compacted());
      case FEATURE_LEVELS -> upgraded && state.level() > FeatureLevel.LOWEST.number();
      case TIE_BREAKER ->
          cluster.members().stream()
              .flatMap(member -> member.membership().current().members().stream())
              .anyMatch(Membership.Member::isTieBreaker);
      case BACKUPS, RECOVERY, RESTORE, MEMBERSHIP_CHANGES -> false;
    };
  }
}
