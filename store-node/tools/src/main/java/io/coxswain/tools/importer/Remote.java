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

/// Either cluster, by etcd's API. For one thread.
public record Remote(Connection connection) {
  /// For all but hashes and snapshots.
  public static final Duration CALL_MAX = Duration.ofSeconds(10);

  /// The least key, and as an end all keys.
  static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /// Linearizable, so the member that later calls go to has at least this.
  public StatusResponse status() throws IOException {
    var _ = send(ReadProbe.REQUEST);
    return connection.call(
        member -> maintenance(member).status(StatusRequest.getDefaultInstance()));
  }

  /// As current as a linearizable read, which an importing cluster would reject.
  RangeResponse range(RangeRequest.Builder request) throws IOException {
    var _ = send(ReadProbe.REQUEST);
    return send(request.setSerializable(true).build());
  }

  private RangeResponse send(RangeRequest request) throws IOException {
    return connection.call(
        member -> KVGrpc.newBlockingStub(member).withDeadlineAfter(CALL_MAX).range(request));
  }

  private static MaintenanceGrpc.MaintenanceBlockingStub maintenance(Channel member) {
    return MaintenanceGrpc.newBlockingStub(member).withDeadlineAfter(CALL_MAX);
  }

  List<AlarmMember> alarms() throws IOException {
    return connection
        .call(member -> maintenance(member).alarm(AlarmRequest.getDefaultInstance()))
        .getAlarmsList();
  }

  /// Raises or lowers etcd's CORRUPT alarm, under which neither keys nor leases change.
  void fence(long id, boolean raised) throws IOException {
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
                .withDeadlineAfter(CALL_MAX)
                .leaseLeases(LeaseLeasesRequest.getDefaultInstance()))
        .getLeasesList()
        .stream()
        .map(LeaseStatus::getID)
        .collect(Collectors.toSet());
  }

  /// 0: there is no such lease any more.
  long grantedSeconds(long lease) throws IOException {
    return connection
        .call(member ->
            LeaseGrpc.newBlockingStub(member)
                .withDeadlineAfter(CALL_MAX)
                .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(lease).build()))
        .getGrantedTTL();
  }

  /// Changes with every user, role and password; empty: etcd 3.4 doesn't tell.
  Optional<AuthStatusResponse> auth() throws IOException {
    return connection.call(member -> {
      try {
        return Optional.of(
            AuthGrpc.newBlockingStub(member)
                .withDeadlineAfter(CALL_MAX)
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

  /// Begins to hash all keys; the caller's context bounds it.
  Future<HashKVResponse> hash() throws IOException {
    return connection.call(
        member -> MaintenanceGrpc.newFutureStub(member).hashKV(HashKVRequest.getDefaultInstance()));
  }

  /// The compacted revision between `known` and `current`. etcd tells it only with a hash, so it is searched for.
  long compacted(long known, long current) throws IOException {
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
                .withDeadlineAfter(CALL_MAX)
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
