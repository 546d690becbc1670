package io.coxswain.server.frontend.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.statemachine.validation.ApiLimits;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients that begin large requests and never finish them: they cost a share of memory and no more, nobody else notices, and in the
/// end they are told.
class UnfinishedRequestsTest {
  private static final long SECONDS = GatewayUnderTest.PATIENCE.toSeconds();
  private static final int REQUESTS = 50;

  /// Seconds after which everybody has waited long enough.
  private static final long LONG = 20;

  private static final int BYTES = 1 << 20;

  /// So few that those of all requests fit into a connection's initial window.
  private static final int FIRST_BYTES = 1000;

  private GatewayUnderTest server;
  private Ledger memory;
  private H2Client client;

  @BeforeEach
  void open() throws IOException {
    server = new GatewayUnderTest(ApiLimits.DEFAULT);
    memory = server.member.memory;
    client = new H2Client(server.port.address());
  }

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void bodiesOverHttp2() throws Exception {
    H2Client.Answering last = beginRequests("/v3/kv/put", "application/json", new byte[BYTES]);
    server.seconds = LONG;
    assertThat(last.whole.get(SECONDS, TimeUnit.SECONDS)).contains("too many requests");
    assertThat(last.status).isCompletedWithValue(429);
    assertOthersAreServed();
  }

  @Test
  void messagesOfGrpc() throws Exception {
    byte[] half = ByteBuffer.allocate(BYTES).put((byte) 0).putInt(BYTES + 1).array();
    H2Client.Answering last = beginRequests("/etcdserverpb.KV/Put", "application/grpc", half);
    server.seconds = LONG;
    assertThat(last.grpcMessage.get(SECONDS, TimeUnit.SECONDS))
        .isEqualTo("etcdserver: too many requests");
    assertOthersAreServed();
  }

  /// Begins all requests on one HTTP/2 connection, and returns the last one, which is then queued in the server.
  ///
  /// A request's wait starts with its first DATA frame, and flow control could delay that frame until the test has moved the clock.
  /// So the first bytes of all requests go ahead, and a later response on the connection proves that the server has read them.
  private H2Client.Answering beginRequests(String path, String contentType, byte[] body)
      throws Exception {
    List<H2Client.Answering> requests = new ArrayList<>();
    for (int i = 0; i < REQUESTS; i++) {
      requests.add(client.send("POST", path, contentType, Arrays.copyOf(body, FIRST_BYTES), false));
    }
    assertOthersAreServed();
    byte[] rest = Arrays.copyOfRange(body, FIRST_BYTES, body.length);
    requests.forEach(request -> request.sendMore(rest));
    assertOthersAreServed();
    return requests.getLast();
  }

  @Test
  @Timeout(120)
  void bodiesOverHttp1() throws Exception {
    List<Socket> sockets = new ArrayList<>();
    List<CompletableFuture<Void>> sent = new ArrayList<>();
    for (int i = 0; i < REQUESTS; i++) {
      Socket socket = server.connect();
      sockets.add(socket);
      socket
          .getOutputStream()
          .write(
              "POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n"
                  .formatted(BYTES + 1)
                  .getBytes(US_ASCII));
      sent.add(CompletableFuture.runAsync(() -> sendHalf(socket), Thread::startVirtualThread));
    }
    assertOthersAreServed();
    // Who waits from when differs: each has a socket of its own.
    for (long now = LONG; sockets.stream().noneMatch(UnfinishedRequestsTest::isAnswered); now++) {
      server.seconds = now;
    }
    CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new)).get(SECONDS, TimeUnit.SECONDS);
    for (Socket socket : sockets) {
      socket.getOutputStream().write(0);
    }
    List<String> answers = new ArrayList<>();
    for (Socket socket : sockets) {
      try (socket) {
        byte[] answer = socket.getInputStream().readNBytes("HTTP/1.1 429".length());
        answers.add(new String(answer, US_ASCII));
      }
    }
    assertThat(answers).contains("HTTP/1.1 429").containsOnly("HTTP/1.1 429", "HTTP/1.1 400");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Timeout(120)
  void headersOverHttp1AndMessagesOfAWebSocket(boolean webSocket) throws Exception {
    int bytes = 60_000;
    try (Socket socket = server.connect()) {
      OutputStream out = socket.getOutputStream();
      out.write("GET /v3/watch HTTP/1.1\r\nSec-WebSocket-Key: a".getBytes(US_ASCII));
      if (webSocket) {
        out.write(
            "\r\nUpgrade: websocket\r\nConnection: upgrade\r\nSec-WebSocket-Version: 13\r\n\r\n"
                .getBytes(US_ASCII));
        assertThat(socket.getInputStream().readNBytes(12)).asString().endsWith("101");
        out.write(HexFormat.of().parseHex("81feffff00000000"));
      }
      out.write("a".repeat(bytes).getBytes(US_ASCII));
      while (memory.used(Share.REQUESTS) < bytes) {
        assertOthersAreServed();
      }

      memory.reserve(Share.REQUESTS, memory.bytesMax(Share.REQUESTS));
      // With no room left it is closed: at the latest when more of it comes.
      assertThatThrownBy(
              () -> {
                out.write('a');
                socket.getInputStream().skipNBytes(bytes);
              })
          .isInstanceOfAny(EOFException.class, SocketException.class);
    }
  }

  private static boolean isAnswered(Socket socket) {
    try {
      return socket.getInputStream().available() > 0;
    } catch (IOException closed) {
      throw new UncheckedIOException(closed);
    }
  }

  /// Blocks while the server doesn't read.
  private static void sendHalf(Socket socket) {
    try {
      socket.getOutputStream().write(new byte[BYTES]);
    } catch (IOException closed) {
      throw new UncheckedIOException(closed);
    }
  }

  private void assertOthersAreServed() throws Exception {
    assertThat(client.send("GET", "/version", "").whole.get(SECONDS, TimeUnit.SECONDS))
        .contains("etcdserver");
    assertThat(server.send("POST", "/v3/kv/put", "{\"key\":\"aw==\"}").statusCode()).isEqualTo(200);
    assertThat(memory.peak(Share.REQUESTS))
        .isLessThan(memory.bytesMax(Share.REQUESTS) + 4L * BYTES);
  }
}
