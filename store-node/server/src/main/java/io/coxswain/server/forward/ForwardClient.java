package io.coxswain.server.forward;

import io.coxswain.api.error.WireError;
import io.coxswain.api.peer.FeatureSupport;
import io.coxswain.api.peer.ForwardReply;
import io.coxswain.api.peer.ForwardRequest;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.server.contract.Causes;
import io.coxswain.server.contract.Membership.Change;
import io.coxswain.server.contract.MembershipMoved;
import io.coxswain.server.contract.RequestFailed;
import io.coxswain.server.lease.LeaseReads.TimeToLive;
import io.coxswain.server.mvcc.HashAnswer;
import io.coxswain.server.peer.MemberNetwork;
import io.coxswain.server.timing.Deadlines;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Sends requests to other members over the peer network, encoded by [ForwardCodec].
public final class ForwardClient implements PeerCalls {

  private final MemberNetwork transport;
  private final Deadlines deadlines;

  public ForwardClient(MemberNetwork transport, Deadlines deadlines) {
    this.deadlines = deadlines;
    this.transport = transport;
  }

  @Override
  public CompletableFuture<Long> renew(long leader, long leaseId) {
    return answer(leader, ForwardCodec.renewal(leaseId))
        .thenApply(reply -> reply.getLeaseRenewal().getTtlSeconds(0));
  }

  @Override
  public CompletableFuture<Optional<TimeToLive>> inspect(long leader, long leaseId) {
    return answer(leader, ForwardCodec.inspection(leaseId)).thenApply(ForwardCodec::inspected);
  }

  @Override
  public CompletableFuture<HashAnswer> hash(long member, long revision, Duration own) {
    return ForwardCodec.orFailure(
            transport.forward(member, ForwardCodec.hash(revision), deadlines.hash(member, own)))
        .thenApply(ForwardCodec::hashed);
  }

  @Override
  public CompletableFuture<Telemetry> telemetry(long member, Assessment assessment) {
    return ForwardCodec.orFailure(
            transport.forward(
                member,
                ForwardRequest.newBuilder().setAssessment(assessment).build(),
                Deadlines.FIRST_RESPONSE))
        .thenApply(ForwardReply::getTelemetry);
  }

  @Override
  public CompletableFuture<FeatureSupport> features(long member) {
    return transport
        .forward(member, ForwardCodec.featureInspection(), deadlines.call(member))
        .thenApply(ForwardCodec::featureSupport);
  }

  @Override
  public void ask(
      long leader,
      Change change,
      OptionalLong expectedIndex,
      long requestId,
      Consumer<RuntimeException> refused) {
    var _ =
        answer(leader, ForwardCodec.change(change, expectedIndex, requestId))
            .whenComplete((reply, failure) -> {
              if (failure != null) {
                refused.accept(
                    Causes.of(failure) instanceof RequestFailed known
                        ? known
                        : new RequestFailed(WireError.NO_LEADER));
              } else if (!reply.getMembershipChange().getProposed()) {
                refused.accept(
                    new MembershipMoved(reply.getMembershipChange().getMembershipIndex()));
              }
            });
  }

  private CompletableFuture<ForwardReply> answer(long member, ForwardRequest question) {
    return ForwardCodec.orFailure(transport.forward(member, question, deadlines.call(member)));
  }
}
