package io.coxswain.server.frontend.gateway.limits;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.harness.Poller;
import io.coxswain.server.frontend.gateway.GatewayUnderTest;
import io.coxswain.server.frontend.gateway.H2Client;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.memory.Share;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients that open more streams than memory has room for.
class StreamLimitTest {
  private static final int MIB = 1 << 20;
  private static final long SECONDS = GatewayUnderTest.PATIENCE.toSeconds();

  private GatewayUnderTest server;
  private H2Client client;

  @BeforeEach
  void open() throws IOException {
    server = new GatewayUnderTest(GatewayUnderTest.LIMITS, MemoryPlan.of(8 * MIB, MIB, MIB));
    client = new H2Client(server.port.address());
  }

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void thoseBeyondItAreRefusedAndTheOthersGoOn() throws Exception {
    List<H2Client.Answering> streams = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      streams.add(client.send("POST", "/v3/kv/put", "application/json", new byte[1], false));
    }
    assertThat(streams.getLast().whole)
        .failsWithin(GatewayUnderTest.PATIENCE)
        .withThrowableThat()
        .withMessageContaining("reset");
    assertThat(streams.getFirst().whole).isNotDone();
    H2Client other = new H2Client(server.port.address());
    assertThat(other.send("GET", "/version", "").whole.get(SECONDS, TimeUnit.SECONDS))
        .contains("etcdserver");
    other.close();
    streams.subList(0, 10).forEach(H2Client.Answering::cancel);
    assertThat(client.send("GET", "/version", "").whole.get(SECONDS, TimeUnit.SECONDS))
        .contains("etcdserver");
  }

  /// gRPC keeps them as long as the call.
  @Test
  void longHeadersCount() throws Exception {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(server.port.address()).usePlaintext().build();
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), "t".repeat(60 * 1024));
    List<CompletableFuture<Status>> ends = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      CompletableFuture<Status> end = new CompletableFuture<>();
      ends.add(end);
      ClientCall<WatchRequest, WatchResponse> call =
          channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
      call.start(
          new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
              end.complete(status);
            }
          },
          headers);
    }
    // Which ones come first is not settled: gRPC starts calls that have waited for the connection
    // from several threads.
    assertThat(CompletableFuture.anyOf(ends.toArray(CompletableFuture[]::new)))
        .succeedsWithin(GatewayUnderTest.PATIENCE)
        .extracting(status -> ((Status) status).getCode())
        .isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(ends).anyMatch(end -> !end.isDone());
    channel.shutdownNow();
  }

  @Test
  void longHeadersOfHttp1CountUntilTheirConnectionEnds() throws Exception {
    // With room for headers that are still arriving; the keys have taken what connections may.
    close();
    server = new GatewayUnderTest(GatewayUnderTest.LIMITS, MemoryPlan.DEFAULT);
    client = new H2Client(server.port.address());
    server.member.memory.reserve(Share.KEY_INDEX, server.member.memory.bytesMax(Share.KEY_INDEX));
    String watch =
        "POST /v3/watch HTTP/1.1\r\nCookie: %s\r\nContent-Length: 33\r\n\r\n{\"create_request\":{\"key\":\"aw==\"}}"
            .formatted("c".repeat(60 * 1024));
    List<Socket> watches = new ArrayList<>();
    String status;
    do {
      watches.add(server.connect());
      status = statusOf(watches.getLast(), watch);
    } while (status.equals("200") && watches.size() < 200);
    assertThat(status).isEqualTo("429");
    assertThat(server.send("GET", "/version", "").statusCode()).isEqualTo(200);

    for (Socket socket : watches) {
      socket.close();
    }
    assertTimeoutPreemptively(
        GatewayUnderTest.PATIENCE,
        () -> {
          while (!statusOf("GET /version HTTP/1.1\r\nCookie: " + "c".repeat(60 * 1024) + "\r\n\r\n")
              .equals("200")) {
            Thread.onSpinWait();
          }
        });
  }

  @Test
  void manyEmptyJsonMessagesCountByTheirParsedSize() throws Exception {
    assertThat(server.send("POST", "/v3/lease/keepalive", "{}".repeat(1000)).statusCode())
        .isEqualTo(429);
  }

  /// @param field an empty operation, or an unknown field
  @ParameterizedTest
  @ValueSource(strings = {"1200", "7a00"})
  void manyEmptyProtobufFieldsCountByTheirParsedSize(String field) throws Exception {
    byte[] txn = HexFormat.of().parseHex(field.repeat(4000));

    assertThat(
            client
                .call("etcdserverpb.KV/Txn", txn, true)
                .grpcMessage
                .get(SECONDS, TimeUnit.SECONDS))
        .contains("too many requests");
    new Poller(List.of(), GatewayUnderTest.PATIENCE)
        .until(
            "the pools to be released",
            () -> server.gateway.pools().values().stream().allMatch(pool -> pool.used() == 0));
  }

  @Test
  void aRequestOfHttp1HasAHundredHeadersAtMost() throws IOException {
    assertThat(statusOf("GET /version HTTP/1.1\r\n" + "a:b\r\n".repeat(100) + "\r\n"))
        .isEqualTo("200");
    assertThat(statusOf("GET /version HTTP/1.1\r\n" + "a:b\r\n".repeat(102))).isEqualTo("431");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void everyMessageOfAWebSocketCounts(int smallMessagesBefore) throws IOException {
    try (Socket socket = server.connect()) {
      assertThat(
              statusOf(
                  socket,
"""
GET /v3/watch HTTP/1.1\r
Sec-WebSocket-Key: a\r
Upgrade: websocket\r
Connection: upgrade\r
Sec-WebSocket-Version: 13\r
\r
"""))
          .isEqualTo("101");
      socket
          .getOutputStream()
          .write(HexFormat.of().parseHex("8182000000007b7d".repeat(smallMessagesBefore)));
      socket.getOutputStream().write(HexFormat.of().parseHex("81feffff00000000"));
      socket
          .getOutputStream()
          .write(
              (smallMessagesBefore == 0
                      ? "{}" + " ".repeat(0xffff - 2)
                      : "{}".repeat(0xffff / 2) + " ")
                  .getBytes(US_ASCII));

      assertThat(socket.getInputStream().readAllBytes())
          .asString(US_ASCII)
          .endsWith("Try Again Later");
    }
  }

  private String statusOf(String request) throws IOException {
    try (Socket socket = server.connect()) {
      return statusOf(socket, request);
    }
  }

  private static String statusOf(Socket socket, String request) throws IOException {
    socket.getOutputStream().write(request.getBytes(US_ASCII));
    return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), US_ASCII)
        .substring("HTTP/1.1 ".length());
  }
}
