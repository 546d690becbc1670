package io.coxswain.tools.importer;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthStatusRequest;
import io.coxswain.api.etcd.AuthStatusResponse;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseLeasesRequest;
import io.coxswain.api.etcd.LeaseStatus;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.StatusResponse;
import io.coxswain.api.header.ReadProbe;
import io.coxswain.client.Connection;
import io.coxswain.client.Failures;
import io.coxswain.client.MemberCall;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/// An etcd API client for either the source or the new cluster. Not thread-safe.
public record EtcdApiClient(Connection connection) {
  /// The deadline for all RPCs except hashes and snapshots.
  public static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  /// The smallest key. As a range end, it means that the range is unbounded.
  static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /// Returns the member's status after a linearizable read, so that this and later calls to the
  /// member reflect all earlier writes.
  public StatusResponse status() throws IOException {
    var _ = call(KVGrpc.getRangeMethod(), ReadProbe.REQUEST);
    return call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
  }

  /// Reads a range with linearizable freshness. An importing cluster rejects linearizable ranges,
  /// so this sends a read probe and then a serializable range.
  RangeResponse range(RangeRequest.Builder request) throws IOException {
    var _ = call(KVGrpc.getRangeMethod(), ReadProbe.REQUEST);
    return call(KVGrpc.getRangeMethod(), request.setSerializable(true).build());
  }

  /// Sends one request, without a retry.
  <Q, R> R call(MethodDescriptor<Q, R> method, Q request) throws IOException {
    return connection.call(MemberCall.of(method, request, CALL_TIMEOUT));
  }

  List<AlarmMember> alarms() throws IOException {
    return call(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance())
        .getAlarmsList();
  }

  /// Raises or disarms etcd's CORRUPT alarm, which blocks all changes to keys and leases.
  void setFenced(long id, boolean fenced) throws IOException {
    AlarmRequest alarm =
        AlarmRequest.newBuilder()
            .setAlarm(AlarmType.CORRUPT)
            .setMemberID(id)
            .setAction(fenced ? AlarmAction.ACTIVATE : AlarmAction.DEACTIVATE)
            .build();
    var _ = call(MaintenanceGrpc.getAlarmMethod(), alarm);
  }

  boolean isFenced(long id) throws IOException {
    return alarms().stream().anyMatch(alarm -> alarm.getMemberID() == id);
  }

  Set<Long> leases() throws IOException {
    return call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
        .getLeasesList()
        .stream()
        .map(LeaseStatus::getID)
        .collect(Collectors.toSet());
  }

  /// Returns the lease's granted TTL, or 0 if the lease does not exist.
  long grantedTtlSeconds(long lease) throws IOException {
    LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
    return call(LeaseGrpc.getLeaseTimeToLiveMethod(), request).getGrantedTTL();
  }

  /// Returns the auth status, whose revision changes with every user, role and password change.
  /// Empty for etcd 3.4, which lacks the RPC.
  Optional<AuthStatusResponse> authStatus() throws IOException {
    AuthStatusRequest request = AuthStatusRequest.getDefaultInstance();
    var read = MemberCall.of(AuthGrpc.getAuthStatusMethod(), request, CALL_TIMEOUT);
    return connection
        .call(read.emptyOnError(Failures::isUnimplemented))
        .map(status -> status.toBuilder().clearHeader().build());
  }

  /// Starts a `HashKV` of all keys. The deadline comes from the caller's gRPC context.
  Future<HashKVResponse> startHash() throws IOException {
    return connection.call(
        member -> MaintenanceGrpc.newFutureStub(member).hashKV(HashKVRequest.getDefaultInstance()));
  }

  /// Finds the compacted revision between `known` and `current` by binary search, because etcd
  /// reports it only with a hash of all keys.
  long findCompactedRevision(long known, long current) throws IOException {
    long low = Math.max(known, 1);
    if (!isCompacted(low)) {
      return known;
    }
    long high = current;
    while (high - low > 1) {
      long middle = low + (high - low) / 2;
      if (isCompacted(middle)) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return high;
  }

  private boolean isCompacted(long revision) throws IOException {
    RangeRequest request =
        RangeRequest.newBuilder().setKey(ZERO).setRevision(revision).setSerializable(true).build();
    var read = MemberCall.of(KVGrpc.getRangeMethod(), request, CALL_TIMEOUT);
    return connection
        .call(read.emptyOnError(failed -> Failures.hasWireError(failed, WireError.COMPACTED)))
        .isEmpty();
  }
}
