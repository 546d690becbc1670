package io.coxswain.cli.command;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DeleteTenantRequest;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.admin.ListTenantsResponse;
import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantStatus;
import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.Explanations;
import io.coxswain.cli.cluster.Members;
import io.coxswain.cli.cluster.Reply;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.report.LimitsReport;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Reads and changes the tenants of a cluster.
final class TenantRequests {
  private static final Duration DEADLINE = Duration.ofSeconds(15);

  /// These errors are not retried, because every other member would return the same.
  private static final Set<Status.Code> REJECTIONS =
      Set.of(
          Status.Code.INVALID_ARGUMENT,
          Status.Code.FAILED_PRECONDITION,
          Status.Code.PERMISSION_DENIED);

  private final Cluster cluster;
  private final List<Members.Address> addresses;

  TenantRequests(Cluster cluster, List<Members.Address> addresses) {
    this.cluster = cluster;
    this.addresses = addresses;
  }

  /// Lists the tenants with a linearizable read, which needs a quorum.
  LimitsReport report() {
    List<Reply<ListTenantsResponse>> replies =
        cluster
            .members()
            .read(
                addresses,
                member -> admin(member).listTenants(ListTenantsRequest.getDefaultInstance()));
    if (replies.stream().allMatch(reply -> reply.response().isEmpty())) {
      throw Reply.noResponseError(cluster.title(), Reply.describeFailures(replies));
    }
    return LimitsReport.of(replies);
  }

  /// Lists the tenants with a serializable read, which needs no quorum. It tolerates members whose
  /// release has no tenants.
  LimitsReport localReport() {
    return LimitsReport.of(cluster.members().read(addresses, TenantRequests::listLocally));
  }

  private static ListTenantsResponse listLocally(Channel member) {
    try {
      return admin(member)
          .withDeadlineAfter(Members.DESCRIBE_TIMEOUT)
          .listTenants(ListTenantsRequest.newBuilder().setSerializable(true).build());
    } catch (StatusRuntimeException failed) {
      if (failed.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
        return ListTenantsResponse.getDefaultInstance();
      }
      throw failed;
    }
  }

  Optional<Tenant> find(String name) {
    return callAnyMember(admin -> admin.listTenants(ListTenantsRequest.getDefaultInstance()))
        .getTenantsList()
        .stream()
        .map(TenantStatus::getTenant)
        .filter(tenant -> tenant.getName().equals(name))
        .findFirst();
  }

  void put(Tenant tenant) {
    var _ =
        callAnyMember(
            admin -> admin.putTenant(PutTenantRequest.newBuilder().setTenant(tenant).build()));
  }

  void delete(String name) {
    var _ =
        callAnyMember(
            admin -> admin.deleteTenant(DeleteTenantRequest.newBuilder().setName(name).build()));
  }

  private <T> T callAnyMember(Function<AdminGrpc.AdminBlockingStub, T> request) {
    return Questions.sendToAnyMember(
        cluster,
        addresses,
        member -> {
          try {
            return request.apply(admin(member));
          } catch (StatusRuntimeException failed) {
            if (REJECTIONS.contains(failed.getStatus().getCode())) {
              throw new UserError("the limits were not changed: %s", Explanations.of(failed));
            }
            throw failed;
          }
        });
  }

  private static AdminGrpc.AdminBlockingStub admin(Channel member) {
    return AdminGrpc.newBlockingStub(member).withDeadlineAfter(DEADLINE);
  }
}
