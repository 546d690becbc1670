package io.coxswain.server.frontend.api;

import com.google.protobuf.MessageLite;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.response.ChunkedCall;
import io.coxswain.server.frontend.api.response.ChunkedResponses;
import io.coxswain.server.frontend.api.response.ResponsePermit;
import io.coxswain.server.frontend.api.response.TxnResponses;
import io.coxswain.server.statemachine.auth.AccessRules;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.Proposals.Applied;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Processes writes that may use storage or return keys. The steps are: validate, authorize, check
/// the tenants' limits and the quota, reserve memory for the response, wait for the write
/// scheduler, and propose.
///
/// The steps run on the caller's event loop. A step that need not wait returns a completed future,
/// so a typical write runs all steps synchronously.
final class WritePipeline {
  private static final CompletableFuture<Void> PASSED = CompletableFuture.completedFuture(null);

  private final List<Function<Write, CompletableFuture<Void>>> steps =
      List.of(
          this::validate,
          this::authorize,
          this::checkTenantLimits,
          this::checkQuota,
          this::reserveResponseMemory);

  private final Access access;
  private final Quota quota;
  private final TenantQuota tenants;
  private final TxnResponses responses;
  private final Writes writes;
  private final ScheduledWrites scheduled;

  WritePipeline(
      Access access,
      Quota quota,
      TenantQuota tenants,
      TxnResponses responses,
      Writes writes,
      ScheduledWrites scheduled) {
    this.access = access;
    this.quota = quota;
    this.tenants = tenants;
    this.responses = responses;
    this.writes = writes;
    this.scheduled = scheduled;
  }

  /// Submits the request of the current call.
  ///
  /// @param validation throws if the request is invalid
  /// @param storedBytes what the write counts against the quota
  /// @param responseBytes estimates the size of the response, given the nanoseconds that
  ///     authorization takes; called only for a valid and authorized request
  CompletableFuture<Applied> submit(
      RequestKind kind,
      MessageLite request,
      Runnable validation,
      long storedBytes,
      LongUnaryOperator responseBytes) {
    Write write = new Write(kind, request, validation, storedBytes, responseBytes);
    return RequestFailed.catchRejection(() -> runStepsFrom(0, write));
  }

  private CompletableFuture<Applied> runStepsFrom(int first, Write write) {
    for (int step = first; step < steps.size(); step++) {
      CompletableFuture<Void> passed = steps.get(step).apply(write);
      if (passed.state() != Future.State.SUCCESS) {
        int next = step + 1;
        return passed.thenCompose(_ -> runStepsFrom(next, write));
      }
    }
    return propose(write);
  }

  private CompletableFuture<Void> validate(Write write) {
    try {
      write.validation.run();
      return PASSED;
    } catch (RequestFailed invalid) {
      // If the request is invalid and the store is also full, etcd reports NOSPACE. Do the same
      // only if authentication is disabled. Otherwise a caller that has not been authorized yet
      // could raise the alarm.
      if (access.isAuthDisabled() && quota.isExceededBy(write.storedBytes)) {
        return quota.raiseAlarmAndReject();
      }
      throw invalid;
    }
  }

  private CompletableFuture<Void> authorize(Write write) {
    return access.isAuthDisabled()
        ? PASSED
        : access.runIfAuthorized(write.caller, write::authorize, () -> PASSED);
  }

  private CompletableFuture<Void> checkTenantLimits(Write write) {
    return tenants.check(write.caller, write.request);
  }

  private CompletableFuture<Void> checkQuota(Write write) {
    return quota.check(write.storedBytes);
  }

  private CompletableFuture<Void> reserveResponseMemory(Write write) {
    long bytes = write.responseBytes.applyAsLong(write.authorizationNanos);
    return TxnResponses.needsMemoryReservation(bytes)
        ? responses.reserveMemory(bytes, write.call).thenAccept(permit -> write.permit = permit)
        : PASSED;
  }

  private CompletableFuture<Applied> propose(Write write) {
    CompletableFuture<Applied> applied =
        scheduled.schedule(
            write.request,
            write.call,
            () ->
                writes.proposeAuthorized(
                    write.caller, write.kind, write.request, write.call.writeClaim()));
    ResponsePermit permit = write.permit;
    // Start the timeout for reading the response once the write is applied. A client that does not
    // read in time can lose the response and its reserved memory.
    return permit == null ? applied : applied.whenComplete((_, _) -> permit.recordProgress(0));
  }

  /// The state of one write in the pipeline. Create it in the gRPC handler, because it reads the
  /// caller and the call from the current gRPC context.
  private static final class Write {
    private final CallerIdentity caller = CallerIdentity.current();
    private final ChunkedCall<?, ?> call = ChunkedResponses.current();
    private final RequestKind kind;
    private final MessageLite request;
    private final Runnable validation;
    private final long storedBytes;
    private final LongUnaryOperator responseBytes;
    private @Nullable ResponsePermit permit;
    private long authorizationNanos;

    Write(
        RequestKind kind,
        MessageLite request,
        Runnable validation,
        long storedBytes,
        LongUnaryOperator responseBytes) {
      this.kind = kind;
      this.request = request;
      this.validation = validation;
      this.storedBytes = storedBytes;
      this.responseBytes = responseBytes;
    }

    void authorize(AccessRules rules, Caller known) {
      if (request instanceof TxnRequest txn) {
        authorizationNanos = rules.authorizeTxn(known, txn);
      } else {
        rules.authorize(known, request);
      }
    }
  }
}
