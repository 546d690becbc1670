package io.coxswain.bench;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A logged-in user with one connection to each member. Its password is its name, and its keys start with its name and a slash.
final class TenantClient implements AutoCloseable {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  /// The first login is not measured, and includes the start of the JVM.
  private static final Duration FIRST_LOGIN_TIMEOUT = Duration.ofMinutes(1);

  private final String user;
  private final Duration timeout;
  private final List<ManagedChannel> connections = new ArrayList<>();
  private final List<Channel> members = new ArrayList<>();

  /// @param endpoints `HOST:PORT` of each member, separated by commas
  TenantClient(String user, String endpoints, Duration timeout) {
    this.user = user;
    this.timeout = timeout;
    for (String endpoint : endpoints.split(",", -1)) {
      ManagedChannel connection =
          NettyChannelBuilder.forTarget(endpoint)
              .usePlaintext()
              .directExecutor()
              .maxInboundMessageSize(Integer.MAX_VALUE)
              .build();
      connections.add(connection);
      Metadata headers = new Metadata();
      headers.put(TOKEN, logIn(members.size(), user, FIRST_LOGIN_TIMEOUT));
      members.add(
          ClientInterceptors.intercept(
              connection, MetadataUtils.newAttachHeadersInterceptor(headers)));
    }
  }

  /// Consecutive turns go to different members.
  Channel member(int turn) {
    return members.get(turn % members.size());
  }

  ByteString key(String name) {
    return ByteString.copyFromUtf8(user + "/" + name);
  }

  String logIn(int turn, String password) {
    return logIn(turn, password, timeout);
  }

  private String logIn(int turn, String password, Duration deadline) {
    return AuthGrpc.newBlockingStub(connections.get(turn % connections.size()))
        .withDeadlineAfter(deadline)
        .authenticate(AuthenticateRequest.newBuilder().setName(user).setPassword(password).build())
        .getToken();
  }

  void put(int turn, String name, ByteString value) {
    var _ =
        KVGrpc.newBlockingStub(member(turn))
            .withDeadlineAfter(timeout)
            .put(PutRequest.newBuilder().setKey(key(name)).setValue(value).build());
  }

  /// Reads the keys whose names start with the prefix.
  void read(int turn, String prefix) {
    var _ =
        KVGrpc.newBlockingStub(member(turn))
            .withDeadlineAfter(timeout)
            .range(
                RangeRequest.newBuilder()
                    .setKey(key(prefix))
                    .setRangeEnd(key(prefix + "~"))
                    .build());
  }

  long grant(int turn, long ttlSeconds) {
    return LeaseGrpc.newBlockingStub(member(turn))
        .withDeadlineAfter(timeout)
        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build())
        .getID();
  }

  boolean isAlive(long lease) {
    return LeaseGrpc.newBlockingStub(member(0))
            .withDeadlineAfter(timeout)
            .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(lease).build())
            .getTTL()
        >= 0;
  }

  WatchRequest watchRequest(String name) {
    return WatchRequest.newBuilder()
        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key(name)))
        .build();
  }

  /// Observes a stream that the member is not expected to end.
  static <R> StreamObserver<R> observer(Consumer<R> onResponse, Consumer<String> onEnd) {
    return new StreamObserver<>() {
      @Override
      public void onNext(R response) {
        onResponse.accept(response);
      }

      @Override
      public void onError(Throwable failure) {
        onEnd.accept(String.valueOf(failure.getMessage()));
      }

      @Override
      public void onCompleted() {
        onEnd.accept("the member ended the stream");
      }
    };
  }

  @Override
  public void close() {
    connections.forEach(ManagedChannel::shutdownNow);
  }
}
