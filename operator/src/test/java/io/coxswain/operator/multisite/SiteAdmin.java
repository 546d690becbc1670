package io.coxswain.operator.multisite;

import io.coxswain.api.admin.ReadCoordinationResponse;
import io.coxswain.operator.model.ModelAdmin;
import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.ClientIdentity;
import io.coxswain.operator.storeclient.Endpoint;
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

  private <T> Answer<T> write(Endpoint endpoint, Function<StoreMember, Answer<T>> request) {
    return site.cluster.requests.call(() -> withQuorum(endpoint, request));
  }

  private <T> Answer<T> atLeader(Endpoint endpoint, Function<RaftGroup, Answer<T>> request) {
    return write(
        endpoint,
        member ->
            member.leads()
                ? request.apply(member.group)
                : new Answer.Refused<>(Answer.Refusal.NOT_NOW, "not the leader"));
  }

  @Override
  public Answer<MemberReport> describe(Endpoint endpoint) {
    return call(endpoint, member -> new Answer.Answered<>(member.report()));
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
    return write(endpoint, member -> member.group.update(changed));
  }

  @Override
  public Answer<MemberReport.Membership> change(
      Endpoint leader, long expectedMembershipIndex, MembershipChange change) {
    return atLeader(leader, group -> group.change(site, expectedMembershipIndex, change));
  }

  @Override
  public Answer<AuthChange> change(Endpoint endpoint, AuthChange change) {
    return write(endpoint, member -> member.group.users.respond(change));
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
          group.tuning.policy = policy;
          return new Answer.Answered<>(policy);
        });
  }

  @Override
  public Answer<SpaceSettings> configureSpace(Endpoint endpoint, SpaceSettings settings) {
    return site.cluster.requests.call(() -> call(endpoint, member -> member.configure(settings)));
  }

  @Override
  public Answer<AuthState> describeAuth(Endpoint endpoint) {
    return call(endpoint, member -> new Answer.Answered<>(member.group.users.state()));
  }
}
