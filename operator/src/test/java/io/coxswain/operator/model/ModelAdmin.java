package io.coxswain.operator.model;

import io.coxswain.api.admin.ReadCoordinationResponse;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.Lead;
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

  private static <T> Answer<T> answer(Optional<T> value) {
    return value
        .<Answer<T>>map(Answer.Answered::new)
        .orElseGet(() -> new Answer.Unreachable<>("connection refused"));
  }

  private <T> Answer<T> write(Supplier<Outcome> change, T response) {
    return cluster.requests.call(() ->
        change.get() instanceof Outcome.NotDone(String why)
            ? new Answer.Refused<>(Answer.Refusal.OTHER, why)
            : new Answer.Answered<>(response));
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
  public Answer<MemberReport> describe(Endpoint endpoint) {
    return answer(at(endpoint).map(member -> ModelViews.report(cluster, member)));
  }

  @Override
  public Answer<MemberReport> describePeer(Endpoint endpoint) {
    return describe(endpoint);
  }

  @Override
  public Answer<ReadProof> confirmLeader(Endpoint endpoint) {
    boolean serves = cluster.leaderConfirmed && cluster.hasQuorum();
    return answer(at(endpoint).filter(_ -> serves).map(one -> new ReadProof(one.id, cluster.term)));
  }

  @Override
  public Answer<ReadCoordinationResponse> readSites(Endpoint endpoint) {
    throw new AssertionError("a cluster without sites has no record");
  }

  @Override
  public Answer<Long> updateSites(Endpoint endpoint, SiteRecord changed) {
    throw new AssertionError("a cluster without sites has no record");
  }

  @Override
  public Answer<MemberReport.Membership> change(Endpoint to, long index, MembershipChange change) {
    return write(() -> cluster.acts.changeMembers(index, change), ModelViews.membership(cluster));
  }

  @Override
  public Answer<AuthChange> change(Endpoint endpoint, AuthChange change) {
    return cluster.requests.call(() -> cluster.users.respond(change));
  }

  @Override
  public Answer<TenantChange> change(Endpoint endpoint, TenantChange change) {
    return write(() -> cluster.tenants.carryOut(change), change);
  }

  @Override
  public Answer<MemberId> transferLeadership(Endpoint leader, MemberId target) {
    return write(() -> cluster.acts.moveLeader(target), target);
  }

  @Override
  public Answer<Long> setTiming(Endpoint endpoint, long expectedEpoch, Timing timing) {
    return write(() -> retime(expectedEpoch, timing), expectedEpoch + 1);
  }

  @Override
  public Answer<Tuning.Policy> setTimingPolicy(Endpoint leader, Tuning.Policy policy) {
    return write(() -> cluster.tuning.set(policy), policy);
  }

  @Override
  public Answer<SpaceSettings> configureSpace(Endpoint endpoint, SpaceSettings settings) {
    return write(() -> cluster.acts.configure(endpoint.host(), settings), settings);
  }

  @Override
  public Answer<Integer> raiseFeatureLevel(Endpoint endpoint, int level) {
    return write(
        () -> cluster.levels.raise(level, cluster.acts.fresh, cluster.acts.crimes::add), level);
  }

  @Override
  public Answer<AuthState> describeAuth(Endpoint endpoint) {
    return new Answer.Answered<>(cluster.users.state());
  }

  @Override
  public Answer<List<Tenant>> listTenants(Endpoint endpoint) {
    return answer(cluster.tenants.list());
  }

  @Override
  public Runnable watchLeader(Endpoint endpoint, Consumer<Lead> onLeader, Runnable onLost) {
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
