package io.coxswain.server.frontend.api;

import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrantResponse;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.LeaseKeepAliveResponse;
import io.coxswain.api.etcd.LeaseLeasesRequest;
import io.coxswain.api.etcd.LeaseLeasesResponse;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.LeaseRevokeResponse;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.LeaseTimeToLiveResponse;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.Randomness;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.api.response.ChunkedCall;
import io.coxswain.server.frontend.api.response.ChunkedResponses;
import io.coxswain.server.frontend.api.response.Headers;
import io.coxswain.server.frontend.api.response.LeaseResponses;
import io.coxswain.server.frontend.api.response.Replies;
import io.coxswain.server.frontend.api.response.ResponseBudget;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.coxswain.server.statemachine.lease.LeaseReads;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Implements etcd's `Lease` service.
final class LeaseService extends LeaseGrpc.LeaseImplBase {
  private final LeaseReads leases;
  private final Reads reads;
  private final MemberFacts facts;
  private final Access access;
  private final Writes writes;
  private final WritePipeline pipeline;
  private final Headers headers;
  private final Replies replies;
  private final LeaseResponses responses;
  private final Randomness randomness;
  private final Clock clock;
  private final RenewalPool renewalPool = new RenewalPool();

  LeaseService(
      ApiBackend backend,
      Access access,
      Writes writes,
      WritePipeline pipeline,
      Replies replies,
      Randomness randomness,
      Clock clock,
      ResponseBudget budget) {
    this.leases = backend.leases();
    this.reads = backend.reads();
    this.facts = backend.facts();
    this.access = access;
    this.writes = writes;
    this.pipeline = pipeline;
    this.headers = new Headers(backend.facts(), backend.kv());
    this.replies = replies;
    this.randomness = randomness;
    this.clock = clock;
    this.responses = new LeaseResponses(leases, headers, budget, replies.loops());
  }

  @Override
  public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> client) {
    LeaseGrantRequest withId =
        request.getID() == 0 ? request.toBuilder().setID(randomLeaseId()).build() : request;
    replies.reply(
        client,
        pipeline.submit(RequestKind.LEASE_GRANT, withId, () -> {}, Quota.costOfLease(), _ -> 0),
        result ->
            ((LeaseGrantResponse) result.response())
                .toBuilder().setHeader(headers.of(result)).build());
  }

  @Override
  public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> client) {
    replies.reply(
        client,
        writes.proposeForCurrentCall(RequestKind.LEASE_REVOKE, request),
        result ->
            ((LeaseRevokeResponse) result.response())
                .toBuilder().setHeader(headers.of(result)).build());
  }

  @Override
  public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
      StreamObserver<LeaseKeepAliveResponse> client) {
    return new KeepAliveStream(
        renewalPool,
        clock,
        id -> runIfPrimary(() -> leases.keepAlive(id)),
        access,
        headers,
        replies,
        (ServerCallStreamObserver<LeaseKeepAliveResponse>) client);
  }

  @Override
  public void leaseTimeToLive(
      LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> client) {
    ChunkedCall<?, ?> call = ChunkedResponses.current();
    // The remaining TTL comes from the leader, but the keys come from this member's applied state.
    CompletableFuture<Void> readable =
        request.getKeys()
            ? RequestFailed.catchRejection(reads::awaitReadIndex)
            : CompletableFuture.completedFuture(null);
    CallerIdentity caller = CallerIdentity.current();
    replies.reply(
        client,
        readable,
        () ->
            access.readAuthorized(
                caller, request, () -> runIfPrimary(() -> responses.timeToLive(request, call))));
  }

  @Override
  public void leaseLeases(LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> client) {
    ChunkedCall<?, ?> call = ChunkedResponses.current();
    CallerIdentity caller = CallerIdentity.current();
    CompletableFuture<Void> allowed =
        access.runIfAuthorized(
            caller,
            (rules, known) -> {
              rules.requireAuthenticated(known);
              leases.list().forEach(lease -> rules.requireLeaseReadable(known, lease));
            },
            () -> CompletableFuture.completedFuture(null));
    replies.reply(client, allowed, () -> responses.listLeases(call));
  }

  /// Runs `call` only on a primary cluster, because only a primary tracks lease expiry. If this
  /// member has not applied the cluster's promotion to primary yet, it rejects the call, and the
  /// client retries.
  private <T> CompletableFuture<T> runIfPrimary(Supplier<CompletableFuture<T>> call) {
    return RequestFailed.catchRejection(() -> {
      facts.role().requirePrimary();
      return call.get();
    });
  }

  /// Returns a random positive ID, because some client languages have only signed 64-bit integers.
  /// A collision is rejected when the grant is applied.
  private long randomLeaseId() {
    long id;
    do {
      id = randomness.nextLong() & Long.MAX_VALUE;
    } while (id == 0);
    return id;
  }
}
