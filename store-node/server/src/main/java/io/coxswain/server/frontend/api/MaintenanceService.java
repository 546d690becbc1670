package io.coxswain.server.frontend.api;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmResponse;
import io.coxswain.api.etcd.DefragmentRequest;
import io.coxswain.api.etcd.DefragmentResponse;
import io.coxswain.api.etcd.DowngradeInfo;
import io.coxswain.api.etcd.DowngradeRequest;
import io.coxswain.api.etcd.DowngradeRequest.DowngradeAction;
import io.coxswain.api.etcd.DowngradeResponse;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.HashRequest;
import io.coxswain.api.etcd.HashResponse;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.MoveLeaderRequest;
import io.coxswain.api.etcd.MoveLeaderResponse;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.StatusResponse;
import io.coxswain.server.base.config.ApiVersion;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.api.response.ExportCall;
import io.coxswain.server.frontend.api.response.Headers;
import io.coxswain.server.frontend.api.response.Replies;
import io.coxswain.server.statemachine.contract.Exports;
import io.coxswain.server.statemachine.contract.Hashes;
import io.coxswain.server.statemachine.contract.Leadership;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Implements etcd's `Maintenance` service.
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {
  private static final Pattern MAJOR_MINOR = Pattern.compile("\\d+\\.\\d+(\\.\\d+)?");

  private final MemberFacts facts;
  private final Leadership leadership;
  private final Hashes hashes;
  private final Exports exports;
  private final Writes writes;
  private final Headers headers;
  private final Replies replies;

  MaintenanceService(ApiBackend backend, Hashes hashes, Writes writes, Replies replies) {
    this.facts = backend.facts();
    this.leadership = backend.leadership();
    this.hashes = hashes;
    this.exports = backend.exports();
    this.writes = writes;
    this.headers = new Headers(backend.facts(), backend.kv());
    this.replies = replies;
  }

  @Override
  public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> client) {
    replies.reply(
        client,
        writes.propose(CallerIdentity.current(), RequestKind.ALARM, request),
        result ->
            ((AlarmResponse) result.response()).toBuilder().setHeader(headers.of(result)).build());
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusResponse> client) {
    StatusResponse.Builder status =
        StatusResponse.newBuilder()
            .setHeader(headers.atCurrentRevision())
            .setVersion(ApiVersion.SERVER)
            .setStorageVersion(ApiVersion.STORAGE)
            .setLeader(facts.leaderId())
            .setRaftIndex(facts.committedIndex())
            .setRaftAppliedIndex(facts.appliedIndex())
            .setRaftTerm(facts.raftTerm())
            // `dbSize` and `dbSizeInUse` both report the logical size, because defragmentation
            // would free nothing.
            .setDbSize(facts.dbSizeInUseBytes())
            .setDbSizeInUse(facts.dbSizeInUseBytes())
            .setDbSizeQuota(facts.quotaBytes())
            .setIsLearner(facts.isLearner())
            .setDowngradeInfo(DowngradeInfo.getDefaultInstance());
    if (facts.leaderId() == 0) {
      status.addErrors(WireError.NO_LEADER.text());
    }
    facts.alarms().forEach(alarm -> status.addErrors(formatAlarm(alarm)));
    client.onNext(status.build());
    client.onCompleted();
  }

  /// Does nothing, because compaction alone reclaims space. The call succeeds so that nightly
  /// defragmentation scripts keep working.
  @Override
  public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> client) {
    client.onNext(DefragmentResponse.getDefaultInstance());
    client.onCompleted();
  }

  @Override
  public void hash(HashRequest request, StreamObserver<HashResponse> client) {
    exports.sendHash(
        new ExportCall<>(
            client,
            exports,
            found ->
                found.toBuilder()
                    .setHeader(headers.atRevision(found.getHeader().getRevision()))
                    .build()));
  }

  @Override
  public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> client) {
    replies.reply(
        client,
        RequestFailed.catchRejection(() -> hashes.hashKv(request.getRevision())),
        found ->
            HashKVResponse.newBuilder()
                .setHeader(headers.atRevision(found.currentRevision()))
                .setHash(found.hash())
                .setCompactRevision(found.compactRevision())
                .setHashRevision(found.hashRevision())
                .build());
  }

  @Override
  public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
    exports.sendSnapshot(new ExportCall<>(client, exports, UnaryOperator.identity()));
  }

  @Override
  public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> client) {
    CompletableFuture<Void> moved =
        RequestFailed.catchRejection(() -> {
          if (facts.leaderId() != facts.memberId()) {
            throw new RequestFailed(WireError.NOT_LEADER);
          }
          return leadership.transferTo(request.getTargetID());
        });
    replies.reply(client, moved, _ -> MoveLeaderResponse.getDefaultInstance());
  }

  /// Rejects every downgrade target, because no earlier API version can be served. As in etcd,
  /// cancelling succeeds even though no downgrade is in progress.
  @Override
  public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> client) {
    CompletableFuture<String> response =
        RequestFailed.catchRejection(() -> {
          if (request.getAction() == DowngradeAction.CANCEL) {
            return CompletableFuture.completedFuture(ApiVersion.CLUSTER_LEVEL);
          }
          throw new RequestFailed(
              MAJOR_MINOR.matcher(request.getVersion()).matches()
                  ? WireError.INVALID_DOWNGRADE_TARGET_VERSION
                  : WireError.WRONG_DOWNGRADE_VERSION_FORMAT);
        });
    replies.reply(
        client,
        response,
        level ->
            DowngradeResponse.newBuilder()
                .setHeader(headers.atCurrentRevision())
                .setVersion(level)
                .build());
  }

  /// Formats an alarm as etcd does, in the protobuf text format.
  private static String formatAlarm(AlarmMember alarm) {
    return "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:" + alarm.getAlarm();
  }
}
