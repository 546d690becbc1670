package io.coxswain.operator.storeclient;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A member with as many clients as it has memory for closes what speaks HTTP/2, and answers one question over HTTP/1.1.
class FullMemberTest {
  private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Endpoint member = new Endpoint("127.0.0.1", port.getLocalPort());
  private final GrpcStoreAdmin store =
      new GrpcStoreAdmin(MemberDeadlines.uniform(Duration.ofSeconds(30)));
  private final List<String> asked = new CopyOnWriteArrayList<>();

  FullMemberTest() throws IOException {}

  private void answerWith(String status, String body) {
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          Socket client = port.accept();
          Thread.startVirtualThread(() -> serveAndClose(client, status, body));
        }
      } catch (IOException closed) {
        // The test is over.
      }
    });
  }

  private void serveAndClose(Socket client, String status, String body) {
    try (client) {
      serve(client, status, body);
    } catch (IOException abandoned) {
      // gRPC reconnects in the background, and may drop such a connection at any point.
    }
  }

  private void serve(Socket client, String status, String body) throws IOException {
    DataInputStream in = new DataInputStream(client.getInputStream());
    StringBuilder request = new StringBuilder(new String(in.readNBytes(3), US_ASCII));
    if (request.toString().equals("PRI")) {
      return;
    }
    while (!request.toString().endsWith("}")) {
      request.append((char) in.readUnsignedByte());
    }
    asked.add(request.toString());
    client
        .getOutputStream()
        .write(
            "HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(status, body.length(), body)
                .getBytes(US_ASCII));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    port.close();
  }

  @Test
  void isHeardAllTheSame() {
    answerWith("200 OK", "{\"identity\":{\"member_id\":\"10\",\"of_the_future\":1}}");
    assertThat(store.describe(member).response().orElseThrow().memberId())
        .isEqualTo(new MemberId(10));
    assertThat(asked)
        .singleElement()
        .asString()
        .startsWith("POST /coxswain.admin.v1.Admin/Describe");
  }

  @Test
  void provesThatItsLeaderLeads() {
    answerWith("200 OK", "{\"header\":{\"member_id\":\"10\",\"raft_term\":\"7\"}}");
    assertThat(store.confirmLeader(member))
        .isEqualTo(new MemberCallResult.Answered<>(new ReadProof(new MemberId(10), 7)));
    assertThat(asked).singleElement().asString().startsWith("POST /etcdserverpb.KV/Range");
  }

  @Test
  void saysNoInItsOwnWords() {
    answerWith("409 Conflict", "{\"code\":10,\"message\":\"the member list has changed\"}");
    assertThat(store.applyChange(member, 3, new MembershipChange.Remove(new MemberId(1))))
        .isEqualTo(
            new MemberCallResult.Refused<>(
                MemberCallResult.Refusal.STALE, "the member list has changed"));
  }

  @Test
  void isSilentIfItAnswersNobody() {
    answerWith("404 Not Found", "404 page not found");
    assertThat(store.describe(member).failureReason()).isEqualTo("the connection was lost");
  }
}
