package io.coxswain.server.frontend.gateway.limits;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.tls.PortSecurity;
import io.coxswain.server.frontend.gateway.ClientPort;
import io.coxswain.server.frontend.gateway.GatewayUnderTest;
import io.coxswain.server.frontend.gateway.HttpPort;
import io.coxswain.server.frontend.gateway.WatchingClient;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.memory.Share;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// More clients connect than memory has room for.
class ConnectionLimitIT {
  private static final int MIB = 1 << 20;

  /// What the keys leave of a heap of 1 MiB when there are none.
  private static final int ROOM = (int) (MIB / 3 / ConnectionLimit.BYTES_EACH);

  @Test
  void thoseBeyondTheLimitAreClosedAndTheOthersGoOn() throws IOException {
    List<Socket> clients = new ArrayList<>();
    try (GatewayUnderTest server =
        new GatewayUnderTest(GatewayUnderTest.LIMITS, MemoryPlan.of(8 * MIB, MIB, MIB))) {
      for (int i = 0; i < ROOM; i++) {
        clients.add(server.connect());
        assertThat(isServed(clients.getLast())).isTrue();
      }
      for (int i = 0; i < ROOM; i++) {
        try (Socket refused = server.connect()) {
          refused.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
          assertThat(endsWithoutAWord(refused)).isTrue();
        }
      }
      for (Socket client : clients) {
        assertThat(isServed(client)).isTrue();
        client.close();
      }
      boolean servedAgain = false;
      while (!servedAgain) { // as soon as the server has seen one of them leave
        try (Socket next = server.connect()) {
          next.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
          servedAgain = !endsWithoutAWord(next);
        }
      }
    }
  }

  private static void fill(GatewayUnderTest server, List<Socket> clients) throws IOException {
    while (clients.size() < ROOM) {
      clients.add(server.connect());
      assertThat(isServed(clients.getLast())).isTrue();
    }
  }

  /// A kubelet would restart a member that doesn't answer its probes.
  @Test
  void probesAreAnsweredBeyondTheLimit() throws IOException {
    List<Socket> clients = new ArrayList<>();
    try (GatewayUnderTest server =
        new GatewayUnderTest(GatewayUnderTest.LIMITS, MemoryPlan.of(8 * MIB, MIB, MIB))) {
      fill(server, clients);
      for (int i = 0; i < 2 * ROOM; i++) {
        try (Socket probe = server.connect()) {
          assertThat(isServed(probe)).isTrue();
        }
      }
      clients.add(server.connect());
      assertThat(isServed(clients.getLast())).isTrue();
      var _ = clients.getLast().getInputStream().readAllBytes(); // ends, for it may not stay
    }
    for (Socket client : clients) {
      client.close();
    }
  }

  /// Else the operator takes a member for silent that has many clients.
  @Test
  void theOperatorsQuestionsAreAnsweredBeyondTheLimit() throws Exception {
    List<Socket> clients = new ArrayList<>();
    try (GatewayUnderTest server =
        new GatewayUnderTest(GatewayUnderTest.LIMITS, MemoryPlan.of(8 * MIB, MIB, MIB))) {
      fill(server, clients);
      HttpResponse<String> answer = server.send("POST", "/coxswain.admin.v1.Admin/Describe", "{}");
      assertThat(answer.body()).isEqualTo("{\"identity\":{\"version\":\"0.1.0\"}}");
      assertThat(answer.headers().firstValue("connection"))
          .as("makes room for the next one")
          .hasValue("close");
    }
    for (Socket client : clients) {
      client.close();
    }
  }

  @Test
  void portsForOneProtocolAloneCountAsWell() throws IOException {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    List<Socket> clients = new ArrayList<>();
    try (GatewayUnderTest server =
            new GatewayUnderTest(GatewayUnderTest.LIMITS, MemoryPlan.of(8 * MIB, MIB, MIB));
        HttpPort http = server.gateway.openHttp(anyPort, PortSecurity.NONE)) {
      ClientPort grpc = server.gateway.openGrpc(anyPort, PortSecurity.NONE);
      fill(server, clients);
      for (InetSocketAddress port :
          List.of((InetSocketAddress) http.address(), (InetSocketAddress) grpc.address())) {
        try (Socket refused = new Socket(port.getAddress(), port.getPort())) {
          refused.setSoTimeout((int) GatewayUnderTest.PATIENCE.toMillis());
          assertThat(endsWithoutAWord(refused)).isTrue();
        }
      }
    }
    for (Socket client : clients) {
      client.close();
    }
  }

  @Test
  void keysTakeTheMemoryOfConnectionsWhenTheyNeedIt() throws IOException {
    List<Socket> clients = new ArrayList<>();
    try (GatewayUnderTest server =
        new GatewayUnderTest(GatewayUnderTest.LIMITS, MemoryPlan.of(8 * MIB, MIB, MIB))) {
      fill(server, clients);
      server.member.memory.reserve(Share.KEY_INDEX, 2 * ConnectionLimit.BYTES_EACH);
      int served = ROOM;
      while (served > ROOM - 2) { // as soon as the server has looked
        served = (int) clients.stream().filter(client -> isServed(client)).count();
      }
      assertThat(served).isEqualTo(ROOM - 2);
    }
    for (Socket client : clients) {
      client.close();
    }
  }

  /// gRPC doesn't close a connection by itself as long as the client keeps a stream open.
  @Test
  void connectionsWithWatchesAreClosedForKeysAsWell() throws Exception {
    List<WatchingClient> clients = new ArrayList<>();
    try (GatewayUnderTest server =
        new GatewayUnderTest(GatewayUnderTest.LIMITS, MemoryPlan.of(8 * MIB, MIB, MIB))) {
      while (clients.size() < ROOM) {
        clients.add(new WatchingClient(server.port));
      }
      server.member.memory.reserve(Share.KEY_INDEX, ConnectionLimit.BYTES_EACH);
      assertThat(
              CompletableFuture.anyOf(
                      clients.stream()
                          .map(WatchingClient::ended)
                          .toArray(CompletableFuture<?>[]::new))
                  .get(GatewayUnderTest.PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .isEqualTo(Status.Code.UNAVAILABLE);
    }
    for (WatchingClient client : clients) {
      client.close();
    }
  }

  /// The kernel's buffers count as memory of a pod: without a bound they take megabytes for each such client.
  @Test
  void littleWaitsInTheKernelForAClientThatReadsNothing() throws IOException {
    try (GatewayUnderTest server = new GatewayUnderTest();
        Socket rude = server.connect();
        Socket other = server.connect()) {
      server.member.put("a", "v".repeat(8 * MIB));
      String body = "{\"key\":\"YQ==\"}";
      String request =
          "POST /v3/kv/range HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s"
              .formatted(body.length(), body);
      rude.getOutputStream().write(request.getBytes(US_ASCII));
      while (bytesInTheKernel(server.portNumber(), rude.getLocalPort()) == 0) {
        Thread.onSpinWait(); // until it begins to answer
      }
      for (int i = 0; i < 1000; i++) { // meanwhile it sends what it can
        assertThat(isServed(other)).isTrue();
      }
      assertThat(bytesInTheKernel(server.portNumber(), rude.getLocalPort()))
          .isBetween(1L, MIB / 2L);
    }
  }

  /// What waits to be sent, as `/proc/net/tcp` has it.
  private static long bytesInTheKernel(int from, int to) throws IOException {
    for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
      for (String line : Files.readAllLines(Path.of(table))) {
        String[] columns = line.trim().split("\\s+", -1);
        if (columns[1].endsWith(":%04X".formatted(from))
            && columns[2].endsWith(":%04X".formatted(to))) {
          return Long.parseLong(columns[4].substring(0, columns[4].indexOf(':')), 16);
        }
      }
    }
    throw new AssertionError("there is no such connection");
  }

  private static boolean endsWithoutAWord(Socket client) {
    try {
      return client.getInputStream().read() < 0;
    } catch (SocketTimeoutException itStays) {
      return false;
    } catch (IOException reset) {
      return true;
    }
  }

  private static boolean isServed(Socket client) {
    try {
      client.getOutputStream().write("GET /version HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));
      byte[] answer = new byte[8 * 1024];
      return client.getInputStream().read(answer) > 0;
    } catch (IOException reset) {
      return false;
    }
  }
}
