package io.coxswain.server.frontend.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.server.statemachine.watch.WatchOutlet.Notice;
import java.net.http.HttpResponse;
import java.util.AbstractList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A request that makes no sense gets an answer, and costs nobody else on its connection anything. [JsonTarget] tries more of them.
class MalformedRequestsTest {
  private static final long SECONDS = GatewayUnderTest.PATIENCE.toSeconds();

  private GatewayUnderTest server;
  private H2Client client;
  private H2Client.Answering neighbour;

  @BeforeEach
  void open() throws Exception {
    server = new GatewayUnderTest();
    client = new H2Client(server.port.address());
    neighbour = client.send("POST", "/v3/watch", "{\"create_request\":{\"key\":\"aw==\"}}");
    assertThat(neighbour.pieces.poll(SECONDS, TimeUnit.SECONDS)).contains("\"created\":true");
  }

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{",
        "{\"key\":",
        "nope",
        "[1]",
        "null",
        "{'key':1}",
        "{\"key\":\"aw==\",}",
        "{\"key\":{}}",
        "{\"key\":\"*\"}",
        "{\"limit\":NaN}",
        "{\"limit\":1e999999999}",
        "{\"limit\":\"\"}",
        "{\"\\ud800\":1}"
      })
  void aBodyThatIsNoMessageIsRefused(String body) throws Exception {
    HttpResponse<String> first = server.send("POST", "/v3/kv/range", body);
    assertThat(first.statusCode()).isEqualTo(400);
    assertThat(first.body()).startsWith("{\"code\":3,\"message\":\"").endsWith("\"}");
    H2Client.Answering second = client.send("POST", "/v3/kv/range", body);
    assertThat(second.whole.get(SECONDS, TimeUnit.SECONDS)).isEqualTo(first.body());
    assertThat(second.status).isCompletedWithValue(400);
    assertTheNeighbourLives(2);
  }

  @Test
  void nestingIsBounded() throws Exception {
    for (String opening : new String[] {"[", "{\"x\":", "{\"success\":[{\"request_txn\":"}) {
      H2Client.Answering refused = client.send("POST", "/v3/kv/txn", opening.repeat(3000));
      assertThat(refused.whole.get(SECONDS, TimeUnit.SECONDS)).startsWith("{\"code\":3,");
    }
    assertTheNeighbourLives(2);
  }

  /// As etcd's gateway, which reads one JSON value and no further.
  @Test
  void whatFollowsTheMessageIsPassedOver() throws Exception {
    assertThat(server.send("POST", "/v3/kv/range", "{\"key\":\"aw==\"} and so on").statusCode())
        .isEqualTo(200);
  }

  @Test
  void aTargetThatCannotBeDecodedIsRefused() throws Exception {
    for (String target : new String[] {"/v3/kv/%zz", "/%", "/health?exclude=%f"}) {
      H2Client.Answering refused = client.send("GET", target, "");
      assertThat(refused.whole.get(SECONDS, TimeUnit.SECONDS)).isEqualTo("400 Bad Request\n");
      assertThat(refused.status).isCompletedWithValue(400);
    }
    assertTheNeighbourLives(2);
  }

  /// A fault of ours: it is told, and stays with its request.
  @Test
  void aHandlerThatFailsCostsItsRequestOnly() throws Exception {
    server.member.alarms =
        new AbstractList<>() {
          @Override
          public AlarmMember get(int index) {
            throw new IllegalStateException("a fault of ours");
          }

          @Override
          public int size() {
            return 1;
          }
        };
    H2Client.Answering failed = client.send("GET", "/health", "");
    assertThat(failed.whole.get(SECONDS, TimeUnit.SECONDS))
        .isEqualTo("{\"code\":2,\"message\":\"a fault of ours\"}");
    assertThat(failed.status).isCompletedWithValue(500);
    assertThat(server.get("/health").statusCode()).isEqualTo(500);
    assertTheNeighbourLives(2);
  }

  private void assertTheNeighbourLives(long revision) throws InterruptedException {
    server.member.watches.getFirst().outlet.send(new Notice.Progress(0, revision));
    assertThat(neighbour.pieces.poll(SECONDS, TimeUnit.SECONDS))
        .contains("\"revision\":\"" + revision + "\"");
  }
}
