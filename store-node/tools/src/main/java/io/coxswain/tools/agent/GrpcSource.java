package io.coxswain.tools.agent;

import io.coxswain.api.backup.LogGrpc;
import io.coxswain.api.backup.ReadLogRequest;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.header.FreshHash;
import io.coxswain.client.Connection;
import io.coxswain.client.Endpoints;
import io.coxswain.client.LogResponses;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads from the members over gRPC. It uses the leader only if no follower can serve the request.
/// Thread-safe.
public final class GrpcSource implements Source, AutoCloseable {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration HASH_TIMEOUT = Duration.ofMinutes(10);

  /// After this many reads from the leader, the reader looks for a follower again.
  private static final int READS_AT_LEADER_MAX = 200;

  private final Endpoints endpoints;
  private volatile long clusterId;
  private final Reader reader = new Reader();
  private final Reader prober = new Reader();

  /// @param clusterId the expected cluster ID; members of other clusters are not used. If 0, the ID
  ///     is taken from the first response.
  public GrpcSource(Endpoints endpoints, long clusterId) {
    this.endpoints = endpoints;
    this.clusterId = clusterId;
  }

  private record Choice(ManagedChannel member, ReadLogResponse response) {}

  /// Keeps reading from the same member, because a new connection costs a TLS handshake and a
  /// login.
  private final class Reader {
    private volatile @Nullable ManagedChannel channel;
    private int readsAtLeader;

    synchronized ReadLogResponse read(long fromIndex) throws IOException {
      ManagedChannel member = channel;
      if (member != null) {
        try {
          ReadLogResponse response = readLog(member, fromIndex);
          if (!LogResponses.isReleased(fromIndex, response)
              && (!response.getLeads() || ++readsAtLeader < READS_AT_LEADER_MAX)) {
            return response;
          }
        } catch (StatusRuntimeException _) {
          // All members are queried next, and that throws if none responds.
        }
        close();
      }
      Choice choice = choose(fromIndex);
      channel = choice.member();
      readsAtLeader = 0;
      return choice.response();
    }

    void close() {
      Optional.ofNullable(channel).ifPresent(ManagedChannel::shutdownNow);
      channel = null;
    }
  }

  @Override
  public ReadLogResponse read(long fromIndex) throws IOException {
    return reader.read(fromIndex);
  }

  @Override
  public ReadLogResponse probe(long fromIndex) throws IOException {
    return prober.read(fromIndex);
  }

  private ReadLogResponse readLog(ManagedChannel member, long fromIndex) {
    ReadLogResponse response =
        LogGrpc.newBlockingStub(member)
            .withDeadlineAfter(READ_TIMEOUT)
            .read(ReadLogRequest.newBuilder().setFromIndex(fromIndex).build());
    if (clusterId != 0 && response.getClusterId() != clusterId) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "the members belong to cluster %x, not to cluster %x; check the endpoints and the cluster ID"
                  .formatted(response.getClusterId(), clusterId))
          .asRuntimeException();
    }
    clusterId = response.getClusterId();
    return response;
  }

  /// Selects the member to read from. All are queried in parallel, so that an unresponsive member
  /// does not delay the choice of a healthy follower.
  private Choice choose(long fromIndex) throws IOException {
    List<ManagedChannel> members = endpoints.connect();
    try {
      CompletableFuture<Choice> follower = new CompletableFuture<>();
      List<CompletableFuture<Choice>> responses =
          members.stream()
              .map(member ->
                  CompletableFuture.supplyAsync(
                      () -> {
                        Choice choice = new Choice(member, readLog(member, fromIndex));
                        if (rank(fromIndex, choice) == 0) {
                          follower.complete(choice);
                        }
                        return choice;
                      },
                      Thread::startVirtualThread))
              .toList();
      CompletableFuture.anyOf(
              follower,
              CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                  .exceptionally(_ -> null))
          .join();
      Choice best =
          Stream.concat(Stream.of(follower), responses.stream())
              .filter(response -> response.state() == Future.State.SUCCESS)
              .map(Future::resultNow)
              .min(Comparator.comparingInt(choice -> rank(fromIndex, choice)))
              .orElseThrow(() ->
                  Status.fromThrowable(responses.getFirst().exceptionNow()).asRuntimeException());
      members.remove(best.member());
      return best;
    } finally {
      members.forEach(ManagedChannel::shutdownNow);
    }
  }

  private static int rank(long fromIndex, Choice choice) {
    return (LogResponses.isReleased(fromIndex, choice.response()) ? 2 : 0)
        + (choice.response().getLeads() ? 1 : 0);
  }

  @Override
  public Hash hash() throws IOException {
    Choice choice = choose(0);
    try {
      return new Hash(
          choice.response().getAppliedIndex(),
          MaintenanceGrpc.newBlockingStub(choice.member())
              .withInterceptors(FreshHash.interceptor())
              .withDeadlineAfter(HASH_TIMEOUT)
              .hashKV(
                  HashKVRequest.newBuilder().setRevision(choice.response().getRevision()).build()));
    } finally {
      choice.member().shutdownNow();
    }
  }

  @Override
  public HashKVResponse snapshot(OutputStream file) throws IOException {
    Choice choice = choose(0);
    try {
      // Start the hash and the snapshot together: a compaction between them would make the hashes
      // incomparable.
      Future<HashKVResponse> hash =
          MaintenanceGrpc.newFutureStub(choice.member())
              .withInterceptors(FreshHash.interceptor())
              .hashKV(
                  HashKVRequest.newBuilder().setRevision(choice.response().getRevision()).build());
      Connection.saveSnapshot(choice.member(), file);
      return Connection.await(hash);
    } finally {
      choice.member().shutdownNow();
    }
  }

  @Override
  public void close() {
    reader.close();
    prober.close();
  }
}
