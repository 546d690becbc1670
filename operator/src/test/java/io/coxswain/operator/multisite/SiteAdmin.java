package io.coxswain.operator.multisite;

import io.coxswain.api.admin.ReadCoordinationResponse;
import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.ClientIdentity;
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
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.SecretView;
import io.coxswain.tempo.Timing;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The store as one site's operator reaches it: its own pods at the client port, and other members at their peer URLs.
record SiteAdmin(ModelSite site) implements StoreAdmin {
  private Answer<StoreMember> connect(Endpoint endpoint) {
    if (endpoint.port() == ClusterNames.CLIENT_PORT) {
      return Optional.ofNullable(site.kubernetes.pods.get(endpoint.host()))
          .flatMap(StorePod::process)
          .<Answer<StoreMember>>map(Answer.Answered::new)
          .orElseGet(() -> new Answer.Unreachable<>("connection refused"));
    }
    ClientIdentity identity = endpoint.identity().orElseThrow();
    Answer<StoreMember> peer =
        site.world.network.dial(
            site,
            new SecretView(identity.certificate(), identity.key(), identity.trusted()),
            endpoint.host());
    return peer.response()
            .flatMap(member -> member.pod)
            .filter(pod -> pod.siteFlags().getName().isEmpty())
            .isPresent()
        ? new Answer.Refused<>(Answer.Refusal.UNSUPPORTED, "it has no site")
        : peer;
  }

  private <T> Answer<T> call(Endpoint endpoint, Function<StoreMember, Answer<T>> request) {
    Answer<StoreMember> connected = connect(endpoint);
    return connected
        .response()
        .map(request)
        .orElseGet(() -> new Answer.Unreachable<>(connected.failureReason()));
  }

  private <T> Answer<T> withQuorum(Endpoint endpoint, Function<StoreMember, Answer<T>> request) {
    return call(
        endpoint,
        member ->
            member.hasLeader() ? request.apply(member) : new Answer.Unreachable<>("no leader"));
  }

  private <T> Answer<T> atLeader(Endpoint endpoint, Function<RaftGroup, Answer<T>> request) {
    return withQuorum(
        endpoint,
        member ->
            member.leads()
                ? request.apply(member.group)
                : new Answer.Refused<>(Answer.Refusal.NOT_NOW, "not the leader"));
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
    return call(endpoint, member -> new Answer.Answered<>(member.report()));
  }

  @Override
  public Answer<MemberReport> describePeer(Endpoint endpoint) {
    return describe(endpoint);
  }

  @Override
  public Answer<ReadProof> confirmLeader(Endpoint endpoint) {
    return withQuorum(
        endpoint, member -> new Answer.Answered<>(new ReadProof(member.id, member.group.term)));
  }

  @Override
  public Answer<ReadCoordinationResponse> readSites(Endpoint endpoint) {
    return withQuorum(
        endpoint,
        member ->
            new Answer.Answered<>(
                ReadCoordinationResponse.newBuilder()
                    .setRecord(member.group.record)
                    .setMemberId(member.id.value())
                    .setTerm(member.group.term)
                    .build()));
  }

  @Override
  public Answer<Long> updateSites(Endpoint endpoint, SiteRecord changed) {
    return withQuorum(endpoint, member -> member.group.update(changed));
  }

  @Override
  public Answer<MemberReport.Membership> change(
      Endpoint leader, long expectedMembershipIndex, MembershipChange change) {
    return atLeader(leader, group -> group.change(site, expectedMembershipIndex, change));
  }

  @Override
  public Answer<AuthChange> change(Endpoint endpoint, AuthChange change) {
    return withQuorum(
        endpoint,
        member ->
            member
                .group
                .users
                .change(change)
                .<Answer<AuthChange>>map(why -> new Answer.Refused<>(Answer.Refusal.OTHER, why))
                .orElseGet(() -> new Answer.Answered<>(change)));
  }

  @Override
  public Answer<TenantChange> change(Endpoint endpoint, TenantChange change) {
    throw new AssertionError("no spec in this model has limits");
  }

  @Override
  public Answer<MemberId> transferLeadership(Endpoint leader, MemberId target) {
    return atLeader(leader, group -> group.transfer(target));
  }

  @Override
  public Answer<Tuning.Policy> setTimingPolicy(Endpoint leader, Tuning.Policy policy) {
    return atLeader(
        leader,
        group -> {
          group.policy = policy;
          return new Answer.Answered<>(policy);
        });
  }

  @Override
  public Answer<SpaceSettings> configureSpace(Endpoint endpoint, SpaceSettings settings) {
    return call(
        endpoint,
        member -> {
          member.space = settings;
          return new Answer.Answered<>(settings);
        });
  }

  @Override
  public Answer<AuthState> describeAuth(Endpoint endpoint) {
    return call(endpoint, member -> new Answer.Answered<>(member.group.users.state()));
  }

  @Override
  public Answer<List<Tenant>> listTenants(Endpoint endpoint) {
    throw new AssertionError("no member in this model reports limits");
  }

  @Override
  public Answer<Long> setTiming(Endpoint endpoint, long expectedEpoch, Timing timing) {
    throw new AssertionError("no spec in this model has a fixed timing");
  }

  @Override
  public Answer<Integer> raiseFeatureLevel(Endpoint endpoint, int level) {
    throw new AssertionError("the feature level is the highest already");
  }

  @Override
  public Runnable watchLeader(Endpoint endpoint, Consumer<Lead> told, Runnable lost) {
    throw new AssertionError("a reconcile opens no watch");
  }

  /// The model has no clients.
  @Override
  public void drainClients(Endpoint member) {}

  @Override
  public void close() {}
}
