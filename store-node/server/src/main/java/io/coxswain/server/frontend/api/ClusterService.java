package io.coxswain.server.frontend.api;

import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.api.etcd.MemberAddResponse;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MemberListResponse;
import io.coxswain.api.etcd.MemberPromoteRequest;
import io.coxswain.api.etcd.MemberPromoteResponse;
import io.coxswain.api.etcd.MemberRemoveRequest;
import io.coxswain.api.etcd.MemberRemoveResponse;
import io.coxswain.api.etcd.MemberUpdateRequest;
import io.coxswain.api.etcd.MemberUpdateResponse;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.api.response.Headers;
import io.coxswain.server.frontend.api.response.Replies;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.server.statemachine.contract.Membership.Change;
import io.coxswain.server.statemachine.contract.Membership.Result;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.validation.PeerUrls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Implements etcd's `Cluster` service, which lists and changes members. As in etcd, its responses
/// carry no revision.
final class ClusterService extends ClusterGrpc.ClusterImplBase {
  private final Membership membership;
  private final Reads reads;
  private final Headers headers;
  private final Replies replies;

  ClusterService(ApiBackend backend, Replies replies) {
    this.membership = backend.membership();
    this.reads = backend.reads();
    this.headers = new Headers(backend.facts(), backend.kv());
    this.replies = replies;
  }

  @Override
  public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> client) {
    replies.reply(
        client,
        changeMembership(() ->
            new Change.Add(PeerUrls.validate(request.getPeerURLsList()), request.getIsLearner())),
        result ->
            MemberAddResponse.newBuilder()
                .setHeader(headers.withoutRevision())
                .setMember(toWire(result.subject()))
                .addAllMembers(toWire(result.after()))
                .build());
  }

  @Override
  public void memberRemove(
      MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> client) {
    replies.reply(
        client,
        changeMembership(() -> new Change.Remove(request.getID())),
        result ->
            MemberRemoveResponse.newBuilder()
                .setHeader(headers.withoutRevision())
                .addAllMembers(toWire(result.after()))
                .build());
  }

  @Override
  public void memberUpdate(
      MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> client) {
    replies.reply(
        client,
        changeMembership(() ->
            new Change.UpdatePeerUrls(
                request.getID(), PeerUrls.validate(request.getPeerURLsList()))),
        result ->
            MemberUpdateResponse.newBuilder()
                .setHeader(headers.withoutRevision())
                .addAllMembers(toWire(result.after()))
                .build());
  }

  @Override
  public void memberPromote(
      MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> client) {
    replies.reply(
        client,
        changeMembership(() -> new Change.Promote(request.getID())),
        result ->
            MemberPromoteResponse.newBuilder()
                .setHeader(headers.withoutRevision())
                .addAllMembers(toWire(result.after()))
                .build());
  }

  @Override
  public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> client) {
    CompletableFuture<Void> readable =
        RequestFailed.catchRejection(() ->
            request.getLinearizable()
                ? reads.awaitReadIndex()
                : CompletableFuture.completedFuture(null));
    replies.reply(
        client,
        readable,
        _ ->
            MemberListResponse.newBuilder()
                .setHeader(headers.withoutRevision())
                .addAllMembers(toWire(membership.current()))
                .build());
  }

  private CompletableFuture<Result> changeMembership(Supplier<Change> change) {
    return RequestFailed.catchRejection(
        () -> membership.change(change.get(), OptionalLong.empty()));
  }

  static List<Member> toWire(Membership.Snapshot snapshot) {
    return snapshot.members().stream().map(ClusterService::toWire).toList();
  }

  private static Member toWire(Membership.Member member) {
    return Member.newBuilder()
        .setID(member.id())
        .setName(member.name())
        .addAllPeerURLs(member.peerUrls())
        .addAllClientURLs(member.clientUrls())
        .setIsLearner(member.learner())
        .build();
  }
}
