package io.coxswain.server.frontend.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.statemachine.validation.ApiLimits;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Requests at their bounds, and beyond: whoever is refused reads why.
class LargeRequestsTest {
  private static final long SECONDS = GatewayUnderTest.PATIENCE.toSeconds();
  private static final String LONG_TOKEN = "t".repeat(60 * 1024);
  private static final long MIB = 1 << 20;

  private GatewayUnderTest server;
  private H2Client client;
  private final List<ManagedChannel> channels = new ArrayList<>();

  @BeforeEach
  void open() throws IOException {
    server = new GatewayUnderTest(ApiLimits.DEFAULT);
    client = new H2Client(server.port.address());
  }

  @AfterEach
  void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    client.close();
    server.close();
  }

  /// As base64 it is a third longer.
  @Test
  void theLargestValueMayComeAsJson() throws Exception {
    byte[] value = new byte[ApiLimits.DEFAULT.maxRequestBytes() - 100];
    String put =
        "{\"key\":\"aw==\",\"value\":\"" + Base64.getEncoder().encodeToString(value) + "\"}";
    assertThat(server.send("POST", "/v3/kv/put", put).statusCode()).isEqualTo(200);
    assertThat(client.send("POST", "/v3/kv/put", put).status.get(SECONDS, TimeUnit.SECONDS))
        .isEqualTo(200);
    assertThat(server.member.proposed).hasSize(2);
  }

  /// Together they send many times what memory has for requests.
  @Test
  void writersOfLargeValuesAreSlowedDownAndNotRefused() throws Exception {
    server.close();
    server = new GatewayUnderTest(ApiLimits.DEFAULT, MemoryPlan.of(512 * MIB, 189 * MIB, 64 * MIB));
    ManagedChannel shared = channel();
    List<CompletableFuture<Void>> writers = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      ManagedChannel channel = i % 2 == 0 ? shared : channel();
      writers.add(
          CompletableFuture.runAsync(() -> putLargeValues(channel), Thread::startVirtualThread));
    }
    for (CompletableFuture<Void> writer : writers) {
      writer.get(SECONDS, TimeUnit.SECONDS);
    }
    assertThat(server.member.proposed).hasSize(40 * 3);
  }

  private ManagedChannel channel() {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(server.port.address()).usePlaintext().build();
    channels.add(channel);
    return channel;
  }

  private static void putLargeValues(ManagedChannel channel) {
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setValue(ByteString.copyFrom(new byte[1_400_000]))
            .build();
    for (int i = 0; i < 3; i++) {
      var _ = KVGrpc.newBlockingStub(channel).put(put);
    }
  }

  @Test
  void aBodyBeyondAllBoundsIsRefusedWithWords() throws Exception {
    String body = "x".repeat(4 << 20);
    assertThat(server.send("POST", "/v3/kv/put", body).body())
        .isEqualTo("413 Request Entity Too Large\n");
    assertThat(server.get("/version").statusCode()).isEqualTo(200);
  }

  @Test
  void headersMayBeLong() throws Exception {
    try (Socket socket = server.connect()) {
      assertThat(answerTo(socket, LONG_TOKEN)).startsWith("HTTP/1.1 200 ");
    }
    Metadata token = new Metadata();
    token.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), LONG_TOKEN);
    RangeRequest range = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    KVGrpc.KVBlockingStub kv =
        KVGrpc.newBlockingStub(channel())
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(token));
    assertThat(kv.range(range).hasHeader()).isTrue();
  }

  @Test
  void headersThatAreTooLongAreRefusedWithWords() throws Exception {
    try (Socket socket = server.connect()) {
      assertThat(answerTo(socket, LONG_TOKEN + LONG_TOKEN))
          .startsWith("HTTP/1.1 431 ")
          .endsWith("\r\n\r\n431 Request Header Fields Too Large\n");
    }
  }

  private static String answerTo(Socket socket, String token) throws IOException {
    String request =
        "GET /version HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: %s\r\n\r\n"
            .formatted(token);
    socket.getOutputStream().write(request.getBytes(US_ASCII));
    return new String(socket.getInputStream().readAllBytes(), US_ASCII);
  }
}
