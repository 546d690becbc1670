package io.coxswain.server.cluster.forward;

import io.coxswain.api.error.WireError;
import io.coxswain.api.peer.FeatureSupport;
import io.coxswain.api.peer.ForwardReply;
import io.coxswain.api.peer.ForwardRequest;
import io.coxswain.api.peer.MembershipChange;
import io.coxswain.api.telemetry.Assessment;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.server.cluster.consensus.MembershipProposer;
import io.coxswain.server.statemachine.contract.Hashes;
import io.coxswain.server.statemachine.contract.Membership.Change;
import io.coxswain.server.statemachine.lease.Lessor;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Handles requests that other members forward to this one. Most of them need the leader.
/// Thread-safe, never blocks.
///
/// @param isLeader whether this member is the leader
/// @param telemetry returns this member's telemetry, given the caller's ID and assessment
public record ForwardHandler(
    BooleanSupplier isLeader,
    Lessor lessor,
    MembershipProposer membership,
    Hashes hashes,
    BiFunction<Long, Assessment, Telemetry> telemetry,
    Supplier<FeatureSupport> features) {

  /// Handles a request. A failure is returned as an error reply.
  public CompletableFuture<ForwardReply> handle(ForwardRequest request) {
    boolean servedByAnyMember =
        request.hasHashInspection() || request.hasAssessment() || request.hasFeatureInspection();
    return servedByAnyMember || isLeader.getAsBoolean()
        ? execute(request).exceptionally(ForwardCodec::errorReply)
        : CompletableFuture.completedFuture(ForwardCodec.errorReply(WireError.NOT_LEADER));
  }

  private CompletableFuture<ForwardReply> execute(ForwardRequest request) {
    return switch (request.getQuestionCase()) {
      case HASH_INSPECTION ->
          hashes
              .hashKv(request.getHashInspection().getRevision())
              .thenApply(ForwardCodec::hashReply);
      case LEASE_RENEWAL ->
          lessor
              .renew(request.getLeaseRenewal().getLeaseIds(0))
              .thenApply(ForwardCodec::encodeLeaseRenewalReply);
      case LEASE_INSPECTION ->
          lessor
              .timeToLive(request.getLeaseInspection().getLeaseId())
              .thenApply(ForwardCodec::timeToLiveReply);
      case ASSESSMENT ->
          CompletableFuture.completedFuture(
              ForwardReply.newBuilder()
                  .setTelemetry(
                      telemetry.apply(request.getRoute().getFromId(), request.getAssessment()))
                  .build());
      case FEATURE_INSPECTION ->
          CompletableFuture.completedFuture(
              ForwardReply.newBuilder().setFeatureSupport(features.get()).build());
      case MEMBERSHIP_CHANGE -> proposeChange(request);
      case QUESTION_NOT_SET -> notCapableReply();
    };
  }

  private CompletableFuture<ForwardReply> proposeChange(ForwardRequest request) {
    MembershipChange wire = request.getMembershipChange();
    Optional<Change> change = ForwardCodec.convertChange(wire);
    if (change.isEmpty()) {
      return notCapableReply();
    }
    CompletableFuture<ForwardReply> reply = new CompletableFuture<>();
    membership.proposeForwarded(
        request.getRoute().getFromId(),
        wire.getRequestId(),
        change.get(),
        ForwardCodec.expectedIndex(wire),
        verdict -> reply.complete(ForwardCodec.encodeVerdict(verdict)));
    return reply;
  }

  private static CompletableFuture<ForwardReply> notCapableReply() {
    return CompletableFuture.completedFuture(ForwardCodec.errorReply(WireError.NOT_CAPABLE));
  }
}
