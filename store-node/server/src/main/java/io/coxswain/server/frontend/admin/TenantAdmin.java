package io.coxswain.server.frontend.admin;

import io.coxswain.api.admin.DeleteTenantRequest;
import io.coxswain.api.admin.DeleteTenantResponse;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.admin.ListTenantsResponse;
import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.api.admin.PutTenantResponse;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantStatus;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.api.raftpb.TenantChangeResult;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.limits.tenant.TenantRules;
import io.coxswain.server.limits.tenant.Tenants;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Puts, deletes and lists tenants for [AdminService].
///
/// @param report supplies every tenant and its usage as of this member's applied index
public record TenantAdmin(
    Proposals proposals,
    Reads reads,
    Supplier<FeatureLevel> level,
    Supplier<ClusterRole> role,
    Supplier<Tenants> tenants,
    Supplier<List<TenantStatus>> report) {

  CompletableFuture<PutTenantResponse> put(PutTenantRequest request) {
    Tenant tenant;
    try {
      tenant = TenantRules.validate(request.getTenant());
    } catch (IllegalArgumentException invalid) {
      return failWithInvalidArgument(invalid);
    }
    return propose(TenantChange.newBuilder().setPut(tenant).build())
        .thenApply(result -> {
          checkPrecondition(result.getConflict().isEmpty(), result.getConflict());
          return PutTenantResponse.getDefaultInstance();
        });
  }

  CompletableFuture<DeleteTenantResponse> delete(DeleteTenantRequest request) {
    try {
      TenantRules.validateName(request.getName());
    } catch (IllegalArgumentException invalid) {
      return failWithInvalidArgument(invalid);
    }
    return propose(TenantChange.newBuilder().setDelete(request.getName()).build())
        .thenApply(
            result -> DeleteTenantResponse.newBuilder().setDeleted(result.getDeleted()).build());
  }

  CompletableFuture<ListTenantsResponse> list(ListTenantsRequest request) {
    CompletableFuture<Void> current =
        request.getSerializable()
            ? CompletableFuture.completedFuture(null)
            : reads.awaitReadIndex();
    return current.thenApply(
        _ -> ListTenantsResponse.newBuilder().addAllTenants(report.get()).build());
  }

  /// Proposes the change after a linearizable read, which lets this member catch up if the feature
  /// level was just raised through another member.
  private CompletableFuture<TenantChangeResult> propose(TenantChange change) {
    return reads
        .awaitReadIndex()
        .thenCompose(_ -> {
          checkPrecondition(
              !level.get().isBelow(RequestKind.TENANT.requiredLevel()),
              "tenants need feature level 2, and the cluster is at level 1; upgrade all members,"
                  + " then raise the level (docs/upgrade.md)");
          checkPrecondition(
              role.get() != ClusterRole.IMPORTING,
              "tenants cannot be changed during an import; retry after the switchover");
          role.get().requirePrimary();
          return proposals.propose(RequestKind.TENANT, change);
        })
        .thenApply(applied -> (TenantChangeResult) applied.response());
  }

  private static void checkPrecondition(boolean condition, String message) {
    if (!condition) {
      throw Status.FAILED_PRECONDITION.withDescription(message).asRuntimeException();
    }
  }

  private static <T> CompletableFuture<T> failWithInvalidArgument(
      IllegalArgumentException invalid) {
    return CompletableFuture.failedFuture(
        Status.INVALID_ARGUMENT.withDescription(invalid.getMessage()).asRuntimeException());
  }
}
