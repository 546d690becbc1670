package io.coxswain.server.frontend.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.metrics.LimitMetric;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.frontend.api.response.ChunkedCall;
import io.coxswain.server.limits.fairness.Flow;
import io.coxswain.server.limits.fairness.PacedWrites;
import io.coxswain.server.limits.fairness.WriteCost;
import io.coxswain.server.limits.fairness.WriteScheduler;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.contract.Proposals.Applied;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Passes client writes through [PacedWrites] and the [WriteScheduler]. Each write is queued fairly
/// by its tenant, user or connection.
final class ScheduledWrites {
  private final MemberFacts facts;
  private final CallerLoop loops;
  private final WriteScheduler scheduler;
  private final PacedWrites paced;
  private final Clock clock;
  private final DoubleConsumer waitSeconds;

  ScheduledWrites(ApiBackend backend, CallerLoop loops, Metrics metrics, Clock clock) {
    this.facts = backend.facts();
    this.loops = loops;
    this.clock = clock;
    this.paced = new PacedWrites(facts.pacer(), clock);
    this.scheduler = backend.scheduler();
    this.waitSeconds = metrics.histogram(LimitMetric.WRITE_QUEUE_WAIT);
    metrics.registerCallback(
        LimitMetric.WRITE_QUEUE_LENGTH, () -> scheduler.queueLength() + paced.queueLength());
    metrics.registerCallback(LimitMetric.PACING_DUTY_CYCLE, facts.pacer()::dutyCycle);
  }

  /// Runs `propose` on the caller's event loop once the scheduler admits the request.
  CompletableFuture<Applied> schedule(
      MessageLite request, ChunkedCall<?, ?> call, Supplier<CompletableFuture<Applied>> propose) {
    return schedule(call.origin().holder(), request, call, propose);
  }

  /// Schedules a write that is charged to `holder` instead of the connection's user.
  CompletableFuture<Applied> schedule(
      Holder holder,
      MessageLite request,
      ChunkedCall<?, ?> call,
      Supplier<CompletableFuture<Applied>> propose) {
    long cost = WriteCost.of(request);
    Supplier<Flow> flow = () -> flowOf(holder, request);
    if (paced.tryAdmit(holder, cost)) {
      return proposeWhenAdmitted(scheduler.submit(flow, cost), call, propose);
    }
    CompletableFuture<Void> allowed = paced.enqueue(holder, flow.get(), cost);
    recordWaitTime(allowed);
    call.whenEnded(() -> allowed.completeExceptionally(new RequestFailed(WireError.TIMEOUT)));
    return allowed.thenComposeAsync(
        _ -> proposeWhenAdmitted(scheduler.submit(flow, cost), call, propose), loops.current());
  }

  private CompletableFuture<Applied> proposeWhenAdmitted(
      WriteScheduler.Ticket ticket,
      ChunkedCall<?, ?> call,
      Supplier<CompletableFuture<Applied>> propose) {
    CompletableFuture<Void> admitted = ticket.whenAdmitted();
    CompletableFuture<Applied> applied;
    if (admitted.state() == Future.State.SUCCESS) {
      try {
        applied = propose.get();
      } catch (RuntimeException rejected) {
        applied = CompletableFuture.failedFuture(rejected);
      }
    } else {
      recordWaitTime(admitted);
      call.whenEnded(ticket::cancel);
      applied = admitted.thenComposeAsync(_ -> propose.get(), loops.current());
    }
    var _ = applied.whenComplete((_, failure) -> ticket.release(failure == null));
    return applied;
  }

  private void recordWaitTime(CompletableFuture<Void> admitted) {
    long since = clock.nanoTime();
    var _ = admitted.whenComplete((_, _) -> waitSeconds.accept((clock.nanoTime() - since) / 1e9));
  }

  void releasePacedWrites() {
    paced.releaseAllowedWrites();
  }

  void tick() {
    scheduler.tick();
  }

  private Flow flowOf(Holder holder, MessageLite request) {
    return facts
        .tenants()
        .findForRequest(holder.isUser() ? holder.name() : "", firstKey(request))
        .filter(tenant -> tenant.getMode() == TenantMode.TENANT_MODE_ENFORCE)
        .map(tenant -> new Flow(tenant.getName(), tenant.getWeight()))
        .orElseGet(() -> new Flow(holder, 1));
  }

  /// The first key that the request may write, or the empty string.
  private static ByteString firstKey(MessageLite request) {
    return switch (request) {
      case PutRequest put -> put.getKey();
      case DeleteRangeRequest delete -> delete.getKey();
      case TxnRequest txn ->
          Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
              .map(ScheduledWrites::firstKey)
              .filter(key -> !key.isEmpty())
              .findFirst()
              .orElse(ByteString.EMPTY);
      case RequestOp op when op.hasRequestPut() -> firstKey(op.getRequestPut());
      case RequestOp op when op.hasRequestDeleteRange() -> firstKey(op.getRequestDeleteRange());
      case RequestOp op when op.hasRequestTxn() -> firstKey(op.getRequestTxn());
      default -> ByteString.EMPTY;
    };
  }
}
