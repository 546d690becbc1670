package io.coxswain.tools.importer;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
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
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/// An etcd API client for either the source or the new cluster. Not thread-safe.
public record Remote(Connection connection) {
  /// The deadline for all RPCs except hashes and snapshots.
  public static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  /// The smallest key. As a range end, it means that the range is unbounded.
  static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /// Returns the member's status after a linearizable read, so that this and later calls to the
  /// member reflect all earlier writes.
  public StatusResponse status() throws IOException {
    var _ = send(ReadProbe.REQUEST);
    return connection.call(
        member -> maintenance(member).status(StatusRequest.getDefaultInstance()));
  }

  /// Reads a range with linearizable freshness. An importing cluster rejects linearizable ranges,
  /// so this sends a read probe and then a serializable range.
  RangeResponse range(RangeRequest.Builder request) throws IOException {
    var _ = send(ReadProbe.REQUEST);
    return send(request.setSerializable(true).build());
  }

  private RangeResponse send(RangeRequest request) throws IOException {
    return connection.call(
        member -> KVGrpc.newBlockingStub(member).withDeadlineAfter(CALL_TIMEOUT).range(request));
  }

  private static MaintenanceGrpc.MaintenanceBlockingStub maintenance(Channel member) {
    return MaintenanceGrpc.newBlockingStub(member).withDeadlineAfter(CALL_TIMEOUT);
  }

  List<AlarmMember> alarms() throws IOException {
    return connection
        .call(member -> maintenance(member).alarm(AlarmRequest.getDefaultInstance()))
        .getAlarmsList();
  }

  /// Raises or disarms etcd's CORRUPT alarm, which blocks all changes to keys and leases.
  void setFenced(long id, boolean raised) throws IOException {
    var _ =
        connection.call(member ->
            maintenance(member)
                .alarm(
                    AlarmRequest.newBuilder()
                        .setAlarm(AlarmType.CORRUPT)
                        .setMemberID(id)
                        .setAction(
                            raised
                                ? AlarmRequest.AlarmAction.ACTIVATE
                                : AlarmRequest.AlarmAction.DEACTIVATE)
                        .build()));
  }

  boolean isFenced(long id) throws IOException {
    return alarms().stream().anyMatch(alarm -> alarm.getMemberID() == id);
  }

  Set<Long> leases() throws IOException {
    return connection
        .call(member ->
            LeaseGrpc.newBlockingStub(member)
                .withDeadlineAfter(CALL_TIMEOUT)
                .leaseLeases(LeaseLeasesRequest.getDefaultInstance()))
        .getLeasesList()
        .stream()
        .map(LeaseStatus::getID)
        .collect(Collectors.toSet());
  }

  /// Returns the lease's granted TTL, or 0 if the lease does not exist.
  long grantedSeconds(long lease) throws IOException {
    return connection
        .call(member ->
            LeaseGrpc.newBlockingStub(member)
                .withDeadlineAfter(CALL_TIMEOUT)
                .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(lease).build()))
        .getGrantedTTL();
  }

  /// Returns the auth status, whose revision changes with every user, role and password change.
  /// Empty for etcd 3.4, which lacks the RPC.
  Optional<AuthStatusResponse> authStatus() throws IOException {
    return connection.call(member -> {
      try {
        return Optional.of(
            AuthGrpc.newBlockingStub(member)
                .withDeadlineAfter(CALL_TIMEOUT)
                .authStatus(AuthStatusRequest.getDefaultInstance())
                .toBuilder()
                .clearHeader()
                .build());
      } catch (StatusRuntimeException failed) {
        if (failed.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
          return Optional.<AuthStatusResponse>empty();
        }
        throw failed;
      }
    });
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
    return connection.call(member -> {
      try {
        var _ =
            KVGrpc.newBlockingStub(member)
                .withDeadlineAfter(CALL_TIMEOUT)
                .range(
                    RangeRequest.newBuilder()
                        .setKey(ZERO)
                        .setRevision(revision)
                        .setSerializable(true)
                        .build());
        return false;
      } catch (StatusRuntimeException failed) {
        if (WireError.COMPACTED.text().equals(failed.getStatus().getDescription())) {
          return true;
        }
        throw failed;
      }
    });
  }
}
