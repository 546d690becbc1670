package io.coxswain.server.frontend.gateway.json;

import io.coxswain.api.election.ElectionGrpc;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.lock.LockGrpc;
import io.coxswain.server.frontend.gateway.http.Exchange;
import io.coxswain.server.frontend.gateway.http.Handler;
import io.coxswain.server.frontend.gateway.http.HttpReply;
import io.coxswain.server.frontend.gateway.http.HttpRouter;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;

/// Maps etcd's JSON paths to gRPC methods. The paths come from the HTTP annotations in etcd's proto
/// files.
public final class JsonRoutes implements Handler {
  /// The methods, keyed by their path below `/v3/`.
  public static final Map<String, MethodDescriptor<?, ?>> METHODS =
      Map.ofEntries(
          Map.entry("kv/range", KVGrpc.getRangeMethod()),
          Map.entry("kv/put", KVGrpc.getPutMethod()),
          Map.entry("kv/deleterange", KVGrpc.getDeleteRangeMethod()),
          Map.entry("kv/txn", KVGrpc.getTxnMethod()),
          Map.entry("kv/compaction", KVGrpc.getCompactMethod()),
          Map.entry("watch", WatchGrpc.getWatchMethod()),
          Map.entry("lease/grant", LeaseGrpc.getLeaseGrantMethod()),
          Map.entry("lease/revoke", LeaseGrpc.getLeaseRevokeMethod()),
          Map.entry("kv/lease/revoke", LeaseGrpc.getLeaseRevokeMethod()),
          Map.entry("lease/keepalive", LeaseGrpc.getLeaseKeepAliveMethod()),
          Map.entry("lease/timetolive", LeaseGrpc.getLeaseTimeToLiveMethod()),
          Map.entry("kv/lease/timetolive", LeaseGrpc.getLeaseTimeToLiveMethod()),
          Map.entry("lease/leases", LeaseGrpc.getLeaseLeasesMethod()),
          Map.entry("kv/lease/leases", LeaseGrpc.getLeaseLeasesMethod()),
          Map.entry("lock/lock", LockGrpc.getLockMethod()),
          Map.entry("lock/unlock", LockGrpc.getUnlockMethod()),
          Map.entry("election/campaign", ElectionGrpc.getCampaignMethod()),
          Map.entry("election/proclaim", ElectionGrpc.getProclaimMethod()),
          Map.entry("election/leader", ElectionGrpc.getLeaderMethod()),
          Map.entry("election/observe", ElectionGrpc.getObserveMethod()),
          Map.entry("election/resign", ElectionGrpc.getResignMethod()),
          Map.entry("cluster/member/add", ClusterGrpc.getMemberAddMethod()),
          Map.entry("cluster/member/remove", ClusterGrpc.getMemberRemoveMethod()),
          Map.entry("cluster/member/update", ClusterGrpc.getMemberUpdateMethod()),
          Map.entry("cluster/member/list", ClusterGrpc.getMemberListMethod()),
          Map.entry("cluster/member/promote", ClusterGrpc.getMemberPromoteMethod()),
          Map.entry("maintenance/alarm", MaintenanceGrpc.getAlarmMethod()),
          Map.entry("maintenance/status", MaintenanceGrpc.getStatusMethod()),
          Map.entry("maintenance/defragment", MaintenanceGrpc.getDefragmentMethod()),
          Map.entry("maintenance/hash", MaintenanceGrpc.getHashMethod()),
          Map.entry("maintenance/hashkv", MaintenanceGrpc.getHashKVMethod()),
          Map.entry("maintenance/snapshot", MaintenanceGrpc.getSnapshotMethod()),
          Map.entry("maintenance/transfer-leadership", MaintenanceGrpc.getMoveLeaderMethod()),
          Map.entry("maintenance/downgrade", MaintenanceGrpc.getDowngradeMethod()),
          Map.entry("auth/enable", AuthGrpc.getAuthEnableMethod()),
          Map.entry("auth/disable", AuthGrpc.getAuthDisableMethod()),
          Map.entry("auth/status", AuthGrpc.getAuthStatusMethod()),
          Map.entry("auth/authenticate", AuthGrpc.getAuthenticateMethod()),
          Map.entry("auth/user/add", AuthGrpc.getUserAddMethod()),
          Map.entry("auth/user/get", AuthGrpc.getUserGetMethod()),
          Map.entry("auth/user/list", AuthGrpc.getUserListMethod()),
          Map.entry("auth/user/delete", AuthGrpc.getUserDeleteMethod()),
          Map.entry("auth/user/changepw", AuthGrpc.getUserChangePasswordMethod()),
          Map.entry("auth/user/grant", AuthGrpc.getUserGrantRoleMethod()),
          Map.entry("auth/user/revoke", AuthGrpc.getUserRevokeRoleMethod()),
          Map.entry("auth/role/add", AuthGrpc.getRoleAddMethod()),
          Map.entry("auth/role/get", AuthGrpc.getRoleGetMethod()),
          Map.entry("auth/role/list", AuthGrpc.getRoleListMethod()),
          Map.entry("auth/role/delete", AuthGrpc.getRoleDeleteMethod()),
          Map.entry("auth/role/grant", AuthGrpc.getRoleGrantPermissionMethod()),
          Map.entry("auth/role/revoke", AuthGrpc.getRoleRevokePermissionMethod()));

  private final ManagedChannel services;
  private final boolean byCertificate;

  /// @param services an in-process channel to this member's gRPC services
  /// @param byCertificate whether client certificates authenticate users
  public JsonRoutes(ManagedChannel services, boolean byCertificate) {
    this.byCertificate = byCertificate;
    this.services = services;
  }

  @Override
  public void handle(Exchange exchange) {
    Optional.ofNullable(METHODS.get(HttpRouter.methodPath(exchange.call().path())))
        .ifPresentOrElse(
            method -> startCall(exchange, method, Optional.empty()),
            () -> exchange.respond(HttpReply.error(Status.NOT_FOUND.withDescription("Not Found"))));
  }

  /// Returns handlers for Coxswain's own services and for `Range`, with the full method name as the
  /// path, as in grpc-gateway. Unlike etcd's paths, these accept certificate authentication. The
  /// operator, which has no password, falls back to them when a member is at its connection limit.
  public Map<String, Handler> handlersByMethodName(List<ServerServiceDefinition> own) {
    return Stream.<MethodDescriptor<?, ?>>concat(
            own.stream().flatMap(service -> service.getServiceDescriptor().getMethods().stream()),
            Stream.of(KVGrpc.getRangeMethod()))
        .collect(
            Collectors.toMap(
                method -> "/" + method.getFullMethodName(),
                method ->
                    exchange -> startCall(exchange, method, authenticatingSession(exchange))));
  }

  /// Returns the TLS session if its certificate may authenticate the request. Requests with an
  /// `Origin` header are excluded, because a browser presents its certificate on behalf of any web
  /// page.
  private Optional<SSLSession> authenticatingSession(Exchange exchange) {
    return exchange
        .tlsSession()
        .filter(_ -> byCertificate && exchange.call().header("origin").isEmpty());
  }

  private void startCall(
      Exchange exchange, MethodDescriptor<?, ?> method, Optional<SSLSession> session) {
    if (exchange.call().method().equals("POST")) {
      JsonCall.of(exchange, services, method).start(session);
    } else {
      exchange.respond(HttpReply.error(Status.UNIMPLEMENTED.withDescription("Method Not Allowed")));
    }
  }
}
