package io.coxswain.operator.multisite;

import io.coxswain.api.admin.ReadCoordinationResponse;
import io.coxswain.operator.model.ModelAdmin;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.ClientIdentity;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.MembershipChange;
import io.coxswain.operator.storeclient.ReadProof;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.storeclient.SpaceSettings;
import io.coxswain.operator.storeclient.Tuning;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.SecretView;
import java.util.Optional;
import java.util.function.Function;

/// The store as one site's operator reaches it: its own pods at the client port, and other members at their peer URLs.
final class SiteAdmin extends ModelAdmin {
  private final ModelSite site;

  SiteAdmin(ModelSite site) {
    super(site.cluster);
    this.site = site;
  }

  private MemberCallResult<StoreMember> connect(Endpoint endpoint) {
    if (endpoint.port() == ClusterNames.CLIENT_PORT) {
      return Optional.ofNullable(site.kubernetes.pods.get(endpoint.host()))
          .flatMap(StorePod::process)
          .<MemberCallResult<StoreMember>>map(MemberCallResult.Answered::new)
          .orElseGet(() -> new MemberCallResult.Unreachable<>("connection refused"));
    }
    ClientIdentity identity = endpoint.identity().orElseThrow();
    MemberCallResult<StoreMember> peer =
        site.world.network.dial(
            site,
            new SecretView(identity.certificate(), identity.key(), identity.trusted()),
            endpoint.host());
    return peer.response()
            .flatMap(member -> member.pod)
            .filter(pod -> pod.siteFlags().getName().isEmpty())
            .isPresent()
        ? new MemberCallResult.Refused<>(MemberCallResult.Refusal.UNSUPPORTED, "it has no site")
        : peer;
  }

  private <T> MemberCallResult<T> call(
      Endpoint endpoint, Function<StoreMember, MemberCallResult<T>> request) {
    MemberCallResult<StoreMember> connected = connect(endpoint);
    return connected
        .response()
        .map(request)
        .orElseGet(() -> new MemberCallResult.Unreachable<>(connected.failureReason()));
  }

  private <T> MemberCallResult<T> withQuorum(
      Endpoint endpoint, Function<StoreMember, MemberCallResult<T>> request) {
    return call(
        endpoint,
        member ->
            member.hasLeader()
                ? request.apply(member)
                : new MemberCallResult.Unreachable<>("no leader"));
  }

  private <T> MemberCallResult<T> write(
      Endpoint endpoint, Function<StoreMember, MemberCallResult<T>> request) {
    return site.cluster.requests.call(() -> withQuorum(endpoint, request));
  }

  private <T> MemberCallResult<T> atLeader(
      Endpoint endpoint, Function<RaftGroup, MemberCallResult<T>> request) {
    return write(
        endpoint,
        member ->
            member.leads()
                ? request.apply(member.group)
                : new MemberCallResult.Refused<>(
                    MemberCallResult.Refusal.NOT_NOW, "not the leader"));
  }

  @Override
  public MemberCallResult<MemberReport> describe(Endpoint endpoint) {
    return call(endpoint, member -> new MemberCallResult.Answered<>(member.report()));
  }

  @Override
  public MemberCallResult<ReadProof> confirmLeader(Endpoint endpoint) {
    return withQuorum(
        endpoint,
        member -> new MemberCallResult.Answered<>(new ReadProof(member.id, member.group.term)));
  }

  @Override
  public MemberCallResult<ReadCoordinationResponse> readSites(Endpoint endpoint) {
    return withQuorum(
        endpoint,
        member ->
            new MemberCallResult.Answered<>(
                ReadCoordinationResponse.newBuilder()
                    .setRecord(member.group.record)
                    .setMemberId(member.id.value())
                    .setTerm(member.group.term)
                    .build()));
  }

  @Override
  public MemberCallResult<Long> updateSites(Endpoint endpoint, SiteRecord changed) {
    return write(endpoint, member -> member.group.update(changed));
  }

  @Override
  public MemberCallResult<MemberReport.Membership> applyChange(
      Endpoint leader, long expectedMembershipIndex, MembershipChange change) {
    return atLeader(leader, group -> group.change(site, expectedMembershipIndex, change));
  }

  @Override
  public MemberCallResult<AuthChange> applyChange(Endpoint endpoint, AuthChange change) {
    return write(endpoint, member -> member.group.users.respond(change));
  }

  @Override
  public MemberCallResult<MemberId> disarmRemovedMember(Endpoint endpoint, MemberId removed) {
    return write(
        endpoint,
        member -> {
          member.group.corruptAlarms.remove(removed);
          return new MemberCallResult.Answered<>(removed);
        });
  }

  @Override
  public MemberCallResult<MemberId> transferLeadership(Endpoint leader, MemberId target) {
    return atLeader(leader, group -> group.transfer(target));
  }

  @Override
  public MemberCallResult<Tuning.Policy> setTimingPolicy(Endpoint leader, Tuning.Policy policy) {
    return atLeader(
        leader,
        group -> {
          group.tuning.policy = policy;
          return new MemberCallResult.Answered<>(policy);
        });
  }

  @Override
  public MemberCallResult<SpaceSettings> configureSpace(Endpoint endpoint, SpaceSettings settings) {
    return site.cluster.requests.call(() -> call(endpoint, member -> member.configure(settings)));
  }

  @Override
  public MemberCallResult<AuthState> describeAuth(Endpoint endpoint) {
    return call(endpoint, member -> new MemberCallResult.Answered<>(member.group.users.state()));
  }
}
