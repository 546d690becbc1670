package io.coxswain.server.frontend.api;

import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.limits.tenant.TenantExcess;
import io.coxswain.server.limits.tenant.TenantResource;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.txn.TenantDemand;
import io.coxswain.server.storage.mvcc.TenantSpace;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Rejects a write that exceeds a tenant's limits before it is proposed, so that it uses no space
/// in the Raft log, which all tenants share. No alarm is raised.
///
/// The limits are checked again when an entry is applied. A transaction that exceeds them in only
/// one branch is proposed, and is rejected at that point if the branch runs.
final class TenantQuota {
  /// Keeps the last fifth of the key index free from large tenants that have limits. A tenant with
  /// long keys could otherwise fill the index without reaching its byte limit, and a full index
  /// raises NOSPACE for all clients.
  private static final int INDEX_RESERVE_DIVISOR = 5;

  private static final CompletableFuture<Void> ADMITTED = CompletableFuture.completedFuture(null);

  private final MemberFacts facts;
  private final Reads reads;
  private final Ledger memory;
  private final Access access;
  private final CallerLoop loops;

  TenantQuota(ApiBackend backend, Access access, CallerLoop loops) {
    this.facts = backend.facts();
    this.reads = backend.reads();
    this.memory = backend.memory();
    this.access = access;
    this.loops = loops;
  }

  /// Completes on the caller's loop if an authorized write may be proposed, and otherwise fails with NOSPACE.
  CompletableFuture<Void> check(CallerIdentity caller, MessageLite request) {
    if (facts.tenants().isEmpty()) {
      return ADMITTED;
    }
    List<TenantExcess> excesses = exceededLimits(caller, request);
    if (!TenantExcess.anyEnforced(excesses)) {
      recordAndEnforceLimits(excesses);
      return ADMITTED;
    }
    // Check again after a linearizable read. This member may not have applied a deletion or a
    // higher limit that the client has seen.
    return reads
        .awaitReadIndex()
        .thenRunAsync(
            () -> recordAndEnforceLimits(exceededLimits(caller, request)), loops.current());
  }

  /// Counts the exceeded limits in the metrics, and rejects the write if one of them is enforced.
  /// For an accepted write, only an exceeded key memory limit is counted here. The other limits are
  /// counted when the write is applied.
  private void recordAndEnforceLimits(List<TenantExcess> excesses) {
    boolean rejected = TenantExcess.anyEnforced(excesses);
    for (TenantExcess excess : excesses) {
      if (rejected || excess.resource() == TenantResource.KEY_MEMORY) {
        facts.tenantMeters().countExceeded(excess);
      }
    }
    RequestFailed.rejectIf(rejected, WireError.NO_SPACE);
  }

  private List<TenantExcess> exceededLimits(CallerIdentity caller, MessageLite request) {
    TenantSpace space = facts.tenantSpace();
    return switch (request) {
      case PutRequest put -> {
        TenantDemand demand = new TenantDemand(space, put);
        yield addExceededKeyMemoryLimits(demand.exceededLimits(), space, () -> demand);
      }
      case TxnRequest txn ->
          addExceededKeyMemoryLimits(
              unavoidablyExceededLimits(space, txn),
              space,
              () -> new TenantDemand(space, putsOf(txn).toList()));
      case LeaseGrantRequest _ ->
          TenantExcess.forLeaseGrant(
              facts.tenants(), access.callerOf(caller).user(), facts::leaseCountOf);
      default -> List.of();
    };
  }

  private static List<TenantExcess> unavoidablyExceededLimits(TenantSpace space, TxnRequest txn) {
    boolean mayPass =
        txn.getCompareCount() > 0
            && !TenantExcess.anyEnforced(limitsExceededByBranch(space, txn.getFailureList()));
    return mayPass ? List.of() : limitsExceededByBranch(space, txn.getSuccessList());
  }

  /// Returns the limits that a transaction branch would exceed. Returns none if the branch has a
  /// nested transaction, which may delete enough keys to stay within them.
  private static List<TenantExcess> limitsExceededByBranch(
      TenantSpace space, List<RequestOp> branch) {
    return branch.stream().anyMatch(RequestOp::hasRequestTxn)
        ? List.of()
        : new TenantDemand(space, branch).exceededLimits();
  }

  /// Returns `excesses` plus an entry for each tenant that uses too much of the key index to add
  /// keys.
  ///
  /// This check cannot run when the entry is applied, because members differ in memory and would
  /// reach different results. It is not known yet which transaction branch will run, so `demand`
  /// includes the puts of all branches.
  private List<TenantExcess> addExceededKeyMemoryLimits(
      List<TenantExcess> excesses, TenantSpace space, Supplier<TenantDemand> demand) {
    long size = memory.bytesMax(Share.KEY_INDEX);
    long free = size - memory.used(Share.KEY_INDEX);
    if (free > size / INDEX_RESERVE_DIVISOR) {
      return excesses;
    }
    Stream<TenantExcess> large =
        demand
            .get()
            .tenantsWithNewKeys()
            .filter(tenant -> space.usageOf(tenant).keyMemory() > free)
            .map(tenant -> new TenantExcess(tenant, TenantResource.KEY_MEMORY));
    return Stream.concat(excesses.stream(), large).toList();
  }

  private static Stream<RequestOp> putsOf(TxnRequest txn) {
    return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
        .flatMap(one -> one.hasRequestTxn() ? putsOf(one.getRequestTxn()) : Stream.of(one))
        .filter(RequestOp::hasRequestPut);
  }
}
