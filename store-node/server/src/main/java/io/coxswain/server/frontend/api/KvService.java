package io.coxswain.server.frontend.api;

import com.google.protobuf.Message;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.CompactionResponse;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.DeleteRangeResponse;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.PutResponse;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.RangeStreamResponse;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.header.ReadProbe;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.api.metrics.RequestTimes;
import io.coxswain.server.frontend.api.response.ChunkedCall;
import io.coxswain.server.frontend.api.response.ChunkedResponses;
import io.coxswain.server.frontend.api.response.Headers;
import io.coxswain.server.frontend.api.response.RangeResponses;
import io.coxswain.server.frontend.api.response.RangeStreamSender;
import io.coxswain.server.frontend.api.response.Replies;
import io.coxswain.server.frontend.api.response.ResponseBudget;
import io.coxswain.server.frontend.api.response.TxnResponses;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.contract.Proposals.Applied;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.coxswain.server.statemachine.txn.ReadOnlyTxn;
import io.coxswain.server.statemachine.validation.ApiLimits;
import io.coxswain.server.statemachine.validation.RequestChecks;
import io.coxswain.server.storage.mvcc.KvReads;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/// Implements etcd's `KV` service.
final class KvService extends KVGrpc.KVImplBase {
  private final MemberFacts facts;
  private final Reads reads;
  private final KvReads kv;
  private final Access access;
  private final Writes writes;
  private final WritePipeline pipeline;
  private final Headers headers;
  private final Replies replies;
  private final ApiLimits limits;
  private final ResponseBudget responseBudget;
  private final RangeResponses ranges;
  private final TxnResponses txns;
  private final RequestTimes times;

  /// @param responseBudget the memory budget for responses
  KvService(
      ApiBackend backend,
      Access access,
      Writes writes,
      WritePipeline pipeline,
      TxnResponses txns,
      Replies replies,
      ApiLimits limits,
      ResponseBudget responseBudget) {
    this.facts = backend.facts();
    this.reads = backend.reads();
    this.kv = backend.kv();
    this.access = access;
    this.writes = writes;
    this.pipeline = pipeline;
    this.headers = new Headers(backend.facts(), backend.kv());
    this.replies = replies;
    this.limits = limits;
    this.times = writes.requestTimes();
    this.responseBudget = responseBudget;
    this.ranges = new RangeResponses(backend.kv(), headers, responseBudget, replies.loops());
    this.txns = txns;
  }

  @Override
  public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
    CallerIdentity caller = CallerIdentity.current();
    ChunkedCall<?, ?> call = ChunkedResponses.current();
    CompletableFuture<Void> readable =
        RequestFailed.catchRejection(() -> {
          rejectIfLinearizableOnLearner(request);
          RequestChecks.checkRange(request);
          return whenReadable(request);
        });
    replies.reply(
        client,
        readable,
        times.timeRead(
            RequestTimes.RANGE,
            readable,
            () -> access.readAuthorized(caller, request, () -> ranges.read(request, call))),
        (observer, result) -> result.sendTo(observer));
  }

  @Override
  public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> client) {
    CallerIdentity caller = CallerIdentity.current();
    CompletableFuture<Void> readable =
        RequestFailed.catchRejection(() -> {
          RequestChecks.checkRangeStream(request);
          return whenReadable(request);
        });
    RangeStreamSender chunks =
        new RangeStreamSender(
            kv,
            request,
            () -> access.requireAuthorized(caller, request),
            headers::atRevision,
            responseBudget,
            replies,
            ChunkedResponses.current(),
            (ServerCallStreamObserver<RangeStreamResponse>) client);
    replies.whenCompleteOnLoop(readable, (_, failure) -> chunks.startOrFail(failure));
  }

  @Override
  public void put(PutRequest request, StreamObserver<PutResponse> client) {
    CompletableFuture<Applied> applied =
        pipeline.submit(
            RequestKind.PUT,
            request,
            () -> RequestChecks.checkPut(request),
            Quota.costOf(request, kv),
            _ -> txns.estimateResponseBytes(request));
    replies.reply(
        client,
        applied,
        result ->
            ((PutResponse) result.response()).toBuilder().setHeader(headers.of(result)).build());
  }

  @Override
  public void deleteRange(DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> client) {
    CompletableFuture<Applied> applied =
        pipeline.submit(
            RequestKind.DELETE_RANGE,
            request,
            () -> RequestChecks.checkDeleteRange(request),
            Quota.NO_COST,
            _ -> txns.estimateResponseBytes(request));
    replies.reply(
        client,
        applied,
        result ->
            ((DeleteRangeResponse) result.response())
                .toBuilder().setHeader(headers.of(result)).build());
  }

  @Override
  public void txn(TxnRequest request, StreamObserver<TxnResponse> client) {
    if (ReadOnlyTxn.isReadOnly(request)) {
      readTxn(request, client);
      return;
    }
    CompletableFuture<Applied> applied =
        pipeline.submit(
            RequestKind.TXN,
            request,
            () -> RequestChecks.checkTxn(request, limits.maxTxnOps()),
            Quota.costOf(request, kv),
            spentNanos -> txns.estimateResponseBytes(request, spentNanos));
    replies.reply(
        client,
        applied,
        result ->
            ((TxnResponse) result.response()).toBuilder().setHeader(headers.of(result)).build());
  }

  @Override
  public void compact(CompactionRequest request, StreamObserver<CompactionResponse> client) {
    replies.reply(
        client,
        writes.proposeForCurrentCall(RequestKind.COMPACTION, request),
        result ->
            ((CompactionResponse) result.response())
                .toBuilder().setHeader(headers.of(result)).build());
  }

  private void readTxn(TxnRequest request, StreamObserver<TxnResponse> client) {
    CallerIdentity caller = CallerIdentity.current();
    ChunkedCall<?, ?> call = ChunkedResponses.current();
    CompletableFuture<Void> readable =
        RequestFailed.catchRejection(() -> {
          RequestChecks.checkTxn(request, limits.maxTxnOps());
          return ReadOnlyTxn.isSerializable(request)
              ? CompletableFuture.completedFuture(null)
              : awaitReadIndex(request);
        });
    replies.reply(
        client,
        readable,
        times.timeRead(
            RequestTimes.READ_ONLY_TXN,
            readable,
            () ->
                access.readAuthorized(caller, request, () -> txns.executeReadOnly(request, call))));
  }

  private CompletableFuture<Void> whenReadable(RangeRequest request) {
    return request.getSerializable()
        ? CompletableFuture.completedFuture(null)
        : awaitReadIndex(request);
  }

  /// Waits for ReadIndex, and then rejects the read unless this cluster is a primary. A cluster
  /// that replicates from another one would return stale data. The role is checked after the wait,
  /// when this member has applied any committed promotion, so that reads succeed on every member as
  /// soon as the promotion commits.
  ///
  /// A call that has ended during the wait reads nothing. A stalled member collects every attempt of
  /// its clients, and would run them all when it recovers.
  private CompletableFuture<Void> awaitReadIndex(Message request) {
    ChunkedCall<?, ?> call = ChunkedResponses.current();
    return reads
        .awaitReadIndex()
        .thenRun(() -> {
          RequestFailed.rejectIf(call.hasEnded(), WireError.TIMEOUT);
          ClusterRole role = facts.role();
          if (!role.isPrimary() && !ReadProbe.REQUEST.equals(request)) {
            role.requirePrimary();
          }
        });
  }

  /// Rejects a linearizable range on a learner, which serves only serializable ranges. This check
  /// needs the request. `CallGate` rejects a learner's other unsupported calls by their method
  /// name.
  private void rejectIfLinearizableOnLearner(RangeRequest request) {
    if (facts.isLearner() && !request.getSerializable()) {
      throw new RequestFailed(WireError.NOT_SUPPORTED_FOR_LEARNER);
    }
  }
}
