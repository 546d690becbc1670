package io.coxswain.server.api.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.server.api.metrics.ClientVersions;
import io.coxswain.server.contract.MemberFacts;
import io.coxswain.server.grpc.RawHeader;
import io.coxswain.server.metrics.Metrics;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Stands before every etcd call: what a learner or a tie-breaker serves, what a client demands of the cluster, what it says of itself. The order is
/// etcd's (`v3rpc/interceptor.go`).
public final class CallGate implements ServerInterceptor {
  public static final Metadata.Key<String> REQUIRE_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  /// Raw bytes: whether they are UTF-8 is checked here, with etcd's error.
  public static final Metadata.Key<byte[]> CLIENT_API_VERSION = RawHeader.CLIENT_API_VERSION;

  /// A serializable range is served, too; its contents decide, so `KvService` does.
  private static final Set<String> SERVED_BY_LEARNER =
      Set.of(
          MaintenanceGrpc.getStatusMethod().getFullMethodName(),
          MaintenanceGrpc.getSnapshotMethod().getFullMethodName(),
          KVGrpc.getRangeMethod().getFullMethodName());

  /// A tie-breaker still serves the calls that administer it. Locks and elections are built on these services.
  private static final Set<String> DATA_SERVICES =
      Set.of(KVGrpc.SERVICE_NAME, WatchGrpc.SERVICE_NAME, LeaseGrpc.SERVICE_NAME);

  /// `UNAVAILABLE`, so that a client with other endpoints tries those.
  private static final Status TIE_BREAKER =
      Status.UNAVAILABLE.withDescription(
          "this member is a tie-breaker and serves no clients; remove it from the client's"
              + " endpoints");

  private static final String LOGIN = AuthGrpc.getAuthenticateMethod().getFullMethodName();
  private static final String UNKNOWN_VERSION = "unknown";

  private final MemberFacts facts;
  private final LeaderRequired leaderRequired;
  private final ClientVersions versions;

  public CallGate(MemberFacts facts, LeaderRequired leaderRequired, Metrics metrics) {
    this.facts = facts;
    this.leaderRequired = leaderRequired;
    this.versions = new ClientVersions(metrics);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    boolean unary = call.getMethodDescriptor().getType() == MethodDescriptor.MethodType.UNARY;
    if (facts.isLearner()
        && !SERVED_BY_LEARNER.contains(call.getMethodDescriptor().getFullMethodName())) {
      return refuse(call, WireError.NOT_SUPPORTED_FOR_LEARNER.status());
    }
    if (facts.isTieBreaker()
        && DATA_SERVICES.contains(call.getMethodDescriptor().getServiceName())) {
      return refuse(call, TIE_BREAKER);
    }
    Optional<String> version = versionOf(headers);
    if (version.isEmpty()) {
      return refuse(call, WireError.INVALID_CLIENT_API_VERSION.status());
    }
    versions.count(unary, version.get());
    boolean login = call.getMethodDescriptor().getFullMethodName().equals(LOGIN);
    return start(login ? new RetriedLogin<>(call) : call, headers, next, unary);
  }

  private <Q, R> ServerCall.Listener<Q> start(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next, boolean unary) {
    if (!"true".equals(headers.get(REQUIRE_LEADER))) {
      return next.startCall(call, headers);
    }
    // An election is soon over. A stream that began in it ends if it is not; a Go client never
    // opens a refused watch again.
    if (!leaderRequired.hasLeader() && unary) {
      return refuse(call, leaderRequired.refusal());
    }
    return unary ? next.startCall(call, headers) : leaderRequired.start(call, headers, next);
  }

  private static <Q, R> ServerCall.Listener<Q> refuse(ServerCall<Q, R> call, Status status) {
    call.close(status, new Metadata());
    return new ServerCall.Listener<>() {};
  }

  /// Empty: it is not text.
  private static Optional<String> versionOf(Metadata headers) {
    byte @Nullable [] raw = headers.get(CLIENT_API_VERSION);
    if (raw == null) {
      return Optional.of(UNKNOWN_VERSION);
    }
    ByteString text = UnsafeByteOperations.unsafeWrap(raw);
    return text.isValidUtf8() ? Optional.of(text.toStringUtf8()) : Optional.empty();
  }
}
