package io.coxswain.operator.model;

import io.coxswain.api.admin.ReadCoordinationResponse;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.LeaderAndTerm;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.MembershipChange;
import io.coxswain.operator.storeclient.ReadProof;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.storeclient.SpaceSettings;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.storeclient.Tenant;
import io.coxswain.operator.storeclient.TenantChange;
import io.coxswain.operator.storeclient.Tuning;
import io.coxswain.tempo.Timing;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The members of a [ModelCluster], as the operator calls them. A pod's address is its name.
public class ModelAdmin implements StoreAdmin {
  private final ModelCluster cluster;

  public ModelAdmin(ModelCluster cluster) {
    this.cluster = cluster;
  }

  private static <T> MemberCallResult<T> answer(Optional<T> value) {
    return value
        .<MemberCallResult<T>>map(MemberCallResult.Answered::new)
        .orElseGet(() -> new MemberCallResult.Unreachable<>("connection refused"));
  }

  private <T> MemberCallResult<T> write(Supplier<Outcome> change, T response) {
    return cluster.requests.call(() ->
        change.get() instanceof Outcome.NotDone(String why)
            ? new MemberCallResult.Refused<>(MemberCallResult.Refusal.OTHER, why)
            : new MemberCallResult.Answered<>(response));
  }

  private Optional<ModelMember> at(Endpoint endpoint) {
    return cluster.member(endpoint.host()).filter(member -> member.up && !cluster.operatorCutOff);
  }

  @Override
  public MemberDeadlines deadlines() {
    return MemberDeadlines.IN_CLUSTER;
  }

  @Override
  public StoreAdmin forElectionTimeout(long electionMillis) {
    return this;
  }

  @Override
  public MemberCallResult<MemberReport> describe(Endpoint endpoint) {
    return answer(at(endpoint).map(member -> ModelViews.report(cluster, member)));
  }

  @Override
  public MemberCallResult<MemberReport> describePeer(Endpoint endpoint) {
    return describe(endpoint);
  }

  @Override
  public MemberCallResult<ReadProof> confirmLeader(Endpoint endpoint) {
    boolean serves = cluster.leaderConfirmed && cluster.hasQuorum();
    return answer(at(endpoint).filter(_ -> serves).map(one -> new ReadProof(one.id, cluster.term)));
  }

  @Override
  public MemberCallResult<ReadCoordinationResponse> readSites(Endpoint endpoint) {
    throw new AssertionError("a cluster without sites has no record");
  }

  @Override
  public MemberCallResult<Long> updateSites(Endpoint endpoint, SiteRecord changed) {
    throw new AssertionError("a cluster without sites has no record");
  }

  @Override
  public MemberCallResult<MemberReport.Membership> applyChange(
      Endpoint to, long index, MembershipChange change) {
    return write(() -> cluster.acts.changeMembers(index, change), ModelViews.membership(cluster));
  }

  @Override
  public MemberCallResult<AuthChange> applyChange(Endpoint endpoint, AuthChange change) {
    return cluster.requests.call(() -> cluster.users.respond(change));
  }

  @Override
  public MemberCallResult<TenantChange> applyChange(Endpoint endpoint, TenantChange change) {
    return write(() -> cluster.tenants.carryOut(change), change);
  }

  @Override
  public MemberCallResult<MemberId> disarmRemovedMember(Endpoint endpoint, MemberId removed) {
    return write(() -> ModelAlarms.disarm(cluster, removed), removed);
  }

  @Override
  public MemberCallResult<MemberId> transferLeadership(Endpoint leader, MemberId target) {
    return write(() -> cluster.acts.moveLeader(target), target);
  }

  @Override
  public MemberCallResult<Long> setTiming(Endpoint endpoint, long expectedEpoch, Timing timing) {
    return write(() -> retime(expectedEpoch, timing), expectedEpoch + 1);
  }

  @Override
  public MemberCallResult<Tuning.Policy> setTimingPolicy(Endpoint leader, Tuning.Policy policy) {
    return write(() -> cluster.tuning.set(policy), policy);
  }

  @Override
  public MemberCallResult<SpaceSettings> configureSpace(Endpoint endpoint, SpaceSettings settings) {
    return write(() -> cluster.acts.configure(endpoint.host(), settings), settings);
  }

  @Override
  public MemberCallResult<Integer> raiseFeatureLevel(Endpoint endpoint, int level) {
    return write(
        () -> cluster.levels.raise(level, cluster.acts.fresh, cluster.acts.crimes::add), level);
  }

  @Override
  public MemberCallResult<AuthState> describeAuth(Endpoint endpoint) {
    return new MemberCallResult.Answered<>(cluster.users.state());
  }

  @Override
  public MemberCallResult<Boolean> acceptsPassword(
      Endpoint endpoint, String user, String password) {
    return answer(at(endpoint).flatMap(_ -> cluster.users.logIn(user, password)));
  }

  @Override
  public MemberCallResult<List<Tenant>> listTenants(Endpoint endpoint) {
    return answer(cluster.tenants.list());
  }

  @Override
  public Runnable watchLeader(
      Endpoint endpoint, Consumer<LeaderAndTerm> onLeader, Runnable onLost) {
    throw new AssertionError("a reconcile opens no watch");
  }

  /// The model has no clients.
  @Override
  public void drainClients(Endpoint member) {}

  @Override
  public void close() {}

  private Outcome retime(long expectedEpoch, Timing timing) {
    if (expectedEpoch != cluster.epoch || !cluster.hasQuorum()) {
      return new Outcome.NotDone("epoch is " + cluster.epoch);
    }
    cluster.epoch++;
    cluster.heartbeatMillis = timing.heartbeatMillis();
    cluster.electionMillis = timing.electionMillis();
    return new Outcome.Done();
  }
}
