package io.coxswain.server.frontend.admin;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.site.Site;
import io.coxswain.server.base.config.TlsSettings;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// The part of [AdminService] that the peer port serves, for the operators of other sites. A peer certificate already lets its holder
/// write to the Raft log, so users and roles do not apply.
public final class PeerAdmin {
  private static final List<MethodDescriptor<?, ?>> METHODS =
      List.of(
          AdminGrpc.getDescribeMethod(),
          AdminGrpc.getDescribeAuthMethod(),
          AdminGrpc.getListTenantsMethod(),
          AdminGrpc.getReadCoordinationMethod(),
          AdminGrpc.getUpdateCoordinationMethod(),
          AdminGrpc.getChangeMembershipMethod(),
          AdminGrpc.getDisarmRemovedMemberMethod(),
          AdminGrpc.getTransferLeadershipMethod(),
          AdminGrpc.getSetTimingMethod(),
          AdminGrpc.getSetTimingPolicyMethod(),
          AdminGrpc.getRaiseFeatureLevelMethod());

  private volatile @Nullable Started started;

  private record Started(ServerServiceDefinition admin, Future<?> caughtUp) {}

  /// Returns the services for the peer port. The list is empty unless the member belongs to a site
  /// and verifies peer certificates against its configured CAs.
  public List<ServerServiceDefinition> services(Site site, TlsSettings peers) {
    boolean verified =
        peers.own().isPresent()
            && peers.demandsCertificate()
            && peers.selfSigned().isEmpty()
            && !peers.trustedCaFile().isEmpty();
    if (site.getName().isEmpty() || !verified) {
      return List.of();
    }
    ServerServiceDefinition.Builder service =
        ServerServiceDefinition.builder(AdminGrpc.SERVICE_NAME);
    METHODS.forEach(method -> service.addMethod(method, this::startCall));
    return List.of(service.build());
  }

  /// Starts serving calls. Until then they fail with `UNAVAILABLE`, because the peer port opens
  /// before the member has started.
  ///
  /// @param caughtUp completes when the member has caught up; until then only `Describe` is served,
  ///     as on the client port
  public void startServing(ServerServiceDefinition admin, Future<?> caughtUp) {
    started = new Started(admin, caughtUp);
  }

  private <Q, R> ServerCall.Listener<Q> startCall(ServerCall<Q, R> call, Metadata headers) {
    // Check each call for TLS, because the member may also listen on an http URL, even on the same
    // port.
    if (call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null) {
      return reject(call, Status.UNAUTHENTICATED, "this call needs TLS with a peer certificate");
    }
    String method = call.getMethodDescriptor().getFullMethodName();
    boolean describes = method.equals(AdminGrpc.getDescribeMethod().getFullMethodName());
    Started member = started;
    if (member == null || !(describes || member.caughtUp().isDone())) {
      return reject(
          call, Status.UNAVAILABLE, "this member is starting; retry, or call another one");
    }
    @SuppressWarnings("unchecked") // The same method name implies the same message types.
    var handler = (ServerCallHandler<Q, R>) member.admin().getMethod(method).getServerCallHandler();
    return handler.startCall(call, headers);
  }

  private static <Q> ServerCall.Listener<Q> reject(
      ServerCall<Q, ?> call, Status status, String reason) {
    call.close(status.withDescription(reason), new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
