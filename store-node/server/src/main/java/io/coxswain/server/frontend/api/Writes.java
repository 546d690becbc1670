package io.coxswain.server.frontend.api;

import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.metrics.RequestTimes;
import io.coxswain.server.frontend.api.response.ChunkedResponses;
import io.coxswain.server.statemachine.contract.Causes;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.Proposals.Applied;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.coxswain.server.statemachine.contract.WriteClaim;
import io.coxswain.server.statemachine.validation.RequestChecks;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Proposes requests to Raft. A request that needs a quota check or memory for its response passes
/// through [WritePipeline] first.
final class Writes {
  private final Proposals proposals;
  private final Access access;
  private final int maxRequestBytes;
  private final RequestTimes times;
  private final Supplier<ClusterRole> role;

  Writes(
      Proposals proposals,
      Access access,
      int maxRequestBytes,
      RequestTimes times,
      Supplier<ClusterRole> role) {
    this.role = role;
    this.proposals = proposals;
    this.access = access;
    this.maxRequestBytes = maxRequestBytes;
    this.times = times;
  }

  /// Returns the latency metrics, which writes and reads share.
  RequestTimes requestTimes() {
    return times;
  }

  /// Checks the size of a request, authorizes it and proposes it.
  CompletableFuture<Applied> propose(CallerIdentity caller, RequestKind kind, MessageLite request) {
    return propose(caller, kind, request, new WriteClaim());
  }

  /// Proposes the request of the current gRPC call, like [#propose]. The write can be withdrawn if
  /// its client is redirected to another member.
  CompletableFuture<Applied> proposeForCurrentCall(RequestKind kind, MessageLite request) {
    return propose(
        CallerIdentity.current(), kind, request, ChunkedResponses.current().writeClaim());
  }

  private CompletableFuture<Applied> propose(
      CallerIdentity caller, RequestKind kind, MessageLite request, WriteClaim claim) {
    return RequestFailed.catchRejection(() -> {
      RequestChecks.checkSize(request, maxRequestBytes);
      return access.runIfAuthorized(
          caller, request, () -> proposeAndRecordLatency(caller, kind, request, claim));
    });
  }

  /// Checks the size of a request that is already authorized, and proposes it.
  ///
  /// @throws RequestFailed if the request is too large, or the caller's token has become invalid
  CompletableFuture<Applied> proposeAuthorized(
      CallerIdentity caller, RequestKind kind, MessageLite request, WriteClaim claim) {
    RequestChecks.checkSize(request, maxRequestBytes);
    return proposeAndRecordLatency(caller, kind, request, claim);
  }

  private CompletableFuture<Applied> proposeAndRecordLatency(
      CallerIdentity caller, RequestKind kind, MessageLite request, WriteClaim claim) {
    CompletableFuture<Applied> result =
        times.time(
            kind.etcdName(),
            () ->
                access.proposeAs(caller, known -> proposals.propose(known, kind, request, claim)));
    return role.get().isPrimary() ? result : result.exceptionallyCompose(this::translateRoleError);
  }

  /// Replaces the generic `NOT_CAPABLE` error of a rejected write with a specific one if this
  /// cluster is not a primary. The cluster's role is not checked before proposing, because this
  /// member may not have applied a promotion to primary yet.
  private CompletableFuture<Applied> translateRoleError(Throwable failure) {
    if (Causes.unwrap(failure) instanceof RequestFailed failed
        && failed.error() == WireError.NOT_CAPABLE) {
      role.get().requirePrimary();
    }
    return CompletableFuture.failedFuture(failure);
  }

  /// Proposes a request on behalf of this member, without authorization.
  CompletableFuture<Applied> proposeInternal(RequestKind kind, MessageLite request) {
    return RequestFailed.catchRejection(() -> proposals.propose(kind, request));
  }
}
