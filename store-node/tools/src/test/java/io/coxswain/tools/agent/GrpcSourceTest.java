package io.coxswain.tools.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.LogGrpc;
import io.coxswain.api.backup.ReadLogRequest;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Endpoints;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GrpcSourceTest {
  private final List<Server> members = new ArrayList<>();

  @AfterEach
  void stop() {
    members.forEach(Server::shutdownNow);
  }

  @Test
  void aFollowerThatCannotReadItsStateDoesNotPreventSnapshots() throws IOException {
    List<URI> urls = List.of(start(false), start(true));
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (GrpcSource source =
        new GrpcSource(new Endpoints(urls, ClientCredentials.fromDirectory(null), null), 0)) {
      for (int attempt = 0; attempt < urls.size(); attempt++) {
        assertThatThrownBy(() -> source.saveSnapshot(file)).hasMessageContaining("DATA_LOSS");
      }
      var _ = source.saveSnapshot(file);
    }

    assertThat(file.toByteArray()).asString().isEqualTo("state");
  }

  /// Starts a member. Only the leader can send a snapshot.
  private URI start(boolean leads) throws IOException {
    Server member =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(
                new LogGrpc.LogImplBase() {
                  @Override
                  public void read(ReadLogRequest request, StreamObserver<ReadLogResponse> client) {
                    respond(client, ReadLogResponse.newBuilder().setLeads(leads).build());
                  }
                })
            .addService(new Maintenance(leads))
            .build()
            .start();
    members.add(member);
    return URI.create("http://127.0.0.1:" + member.getPort());
  }

  private static <T> void respond(StreamObserver<T> client, T response) {
    client.onNext(response);
    client.onCompleted();
  }

  private static final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
    private final boolean readable;

    Maintenance(boolean readable) {
      this.readable = readable;
    }

    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> client) {
      respond(client, HashKVResponse.getDefaultInstance());
    }

    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
      if (readable) {
        respond(
            client,
            SnapshotResponse.newBuilder().setBlob(ByteString.copyFromUtf8("state")).build());
      } else {
        client.onError(Status.DATA_LOSS.asException());
      }
    }
  }
}
