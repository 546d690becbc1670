package io.coxswain.server.frontend.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.RangeRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What clients see of a member that stops, as each does when a cluster is restarted one by one.
class GatewayCloseTest {
  private final CompletableFuture<Void> round = new CompletableFuture<>();
  private GatewayUnderTest server;

  @BeforeEach
  void open() throws IOException {
    server = new GatewayUnderTest();
    server.member.readable = round;
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void aRunningCallIsAnswered() throws Exception {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(server.port.address()).usePlaintext().build();
    try {
      RangeRequest range = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
      var answer = KVGrpc.newFutureStub(channel).range(range);
      await(server.member.readAsked);
      CompletableFuture<Void> closed = closing(GatewayUnderTest.PATIENCE);
      round.complete(null);
      assertThat(answer.get(GatewayUnderTest.PATIENCE.toSeconds(), TimeUnit.SECONDS).getCount())
          .isZero();
      await(closed);
    } finally {
      channel
          .shutdownNow()
          .awaitTermination(GatewayUnderTest.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Test
  void soIsOneInJson() throws Exception {
    String body = "{\"key\":\"aw==\"}";
    try (Socket socket = server.connect()) {
      socket
          .getOutputStream()
          .write(
              "POST /v3/kv/range HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s"
                  .formatted(body.length(), body)
                  .getBytes(UTF_8));
      await(server.member.readAsked);
      CompletableFuture<Void> closed = closing(GatewayUnderTest.PATIENCE);
      round.complete(null);
      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 200")
          .contains("\"header\"");
      await(closed);
    }
  }

  /// Go's client takes a stream that the server cancels for over: `etcdctl watch` ended with each member that was restarted.
  @Test
  void aWatchEndsAsWithABrokenConnectionSoThatItsClientGoesOnElsewhere() throws Exception {
    try (WatchingClient client = new WatchingClient(server.port)) {
      await(closing(Duration.ofMillis(100)));
      assertThat(await(client.ended())).isEqualTo(Status.Code.UNAVAILABLE);
    }
  }

  private CompletableFuture<Void> closing(Duration grace) {
    return CompletableFuture.runAsync(() -> server.gateway.close(grace));
  }

  private static <T> T await(CompletableFuture<T> future) throws Exception {
    return future.get(GatewayUnderTest.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
