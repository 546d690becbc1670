package io.coxswain.tools.standby;

import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.standby.DescribeStandbyRequest;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyGrpc;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.client.Connection;
import io.coxswain.client.Endpoints;
import io.coxswain.client.Failures;
import io.coxswain.client.LogReader;
import io.coxswain.client.MemberCall;
import io.grpc.Channel;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// The gRPC client of a cluster. A failed call is retried on each other member. Not thread-safe.
public final class GrpcCluster implements Cluster, AutoCloseable {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration HASH_TIMEOUT = Duration.ofMinutes(30);

  private final Connection connection;
  private final LogReader log;

  /// @param name the cluster's name in error messages
  public GrpcCluster(String name, Endpoints endpoints) {
    this.connection = new Connection(name, endpoints);
    this.log = new LogReader(connection, fromIndex -> LogReader.request(fromIndex, CALL_TIMEOUT));
  }

  @Override
  public StandbyStatus describe() throws IOException {
    return call(GrpcCluster::describe);
  }

  private static StandbyStatus describe(Channel member) {
    return standby(member).describe(DescribeStandbyRequest.getDefaultInstance());
  }

  @Override
  public StandbyStatus change(StandbyChange.Builder change) throws IOException {
    return call(member -> standby(member).change(change.build()));
  }

  private static StandbyGrpc.StandbyBlockingStub standby(Channel member) {
    return StandbyGrpc.newBlockingStub(member).withDeadlineAfter(CALL_TIMEOUT);
  }

  @Override
  public Optional<ReadLogResponse> readLog(long fromIndex) throws IOException {
    return Optional.of(log.read(fromIndex)).filter(read -> !LogReader.isReleased(fromIndex, read));
  }

  @Override
  public Optional<HashKVResponse> hash(long revision) throws IOException {
    return call(member -> {
      // `HashKV` reads local state. This linearizable call ensures that the member has applied the
      // revision.
      var _ = describe(member);
      return MemberCall.freshHash(revision, HASH_TIMEOUT)
          .emptyIf(failed -> Failures.is(failed, WireError.COMPACTED))
          .on(member);
    });
  }

  <T> T call(MemberCall<T> calls) throws IOException {
    return connection.callAnyMember(calls);
  }

  @Override
  public void close() {
    connection.close();
  }
}
