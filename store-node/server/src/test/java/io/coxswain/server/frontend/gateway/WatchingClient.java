package io.coxswain.server.frontend.gateway;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.server.frontend.api.access.WithMetadata;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A connection with one open watch on it, which requires a leader as those of etcdctl do.
public final class WatchingClient implements StreamObserver<WatchResponse>, AutoCloseable {
  private final ManagedChannel channel;
  private final CompletableFuture<Void> created = new CompletableFuture<>();
  private final CompletableFuture<Status> ended = new CompletableFuture<>();

  /// Returns when the watch stands.
  public WatchingClient(ClientPort port) throws Exception {
    this(NettyChannelBuilder.forAddress(port.address()).usePlaintext().build());
  }

  /// The same on a connection that it closes in the end.
  public WatchingClient(ManagedChannel channel) throws Exception {
    this.channel = channel;
    WithMetadata.requireLeader(WatchGrpc.newStub(channel))
        .watch(this)
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(
                    WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                .build());
    created.get(GatewayUnderTest.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /// How the watch ended, once it has.
  public CompletableFuture<Status.Code> ended() {
    return ended.thenApply(Status::getCode);
  }

  /// The same with the server's words.
  public CompletableFuture<Status> endedWith() {
    return ended;
  }

  @Override
  public void onNext(WatchResponse response) {
    created.complete(null);
  }

  @Override
  public void onError(Throwable failure) {
    created.completeExceptionally(failure);
    ended.complete(Status.fromThrowable(failure));
  }

  @Override
  public void onCompleted() {
    ended.complete(Status.OK);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
