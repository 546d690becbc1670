package io.coxswain.server.frontend.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.memory.Share;
import java.io.InputStream;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class UnreadAnswersTest {
  private static final int VALUE_BYTES = 1_000_000;
  private static final String TXN =
      "{\"success\":[{\"request_range\":{\"key\":\"AA==\",\"range_end\":\"AA==\"}}]}";

  /// Inside the process the call is over as soon as it has answered.
  @Test
  void aJsonAnswerHasItsMemoryUntilItWasRead() throws Exception {
    try (GatewayUnderTest server = new GatewayUnderTest();
        Socket client = server.connect()) {
      for (int i = 0; i < 9; i++) { // more than sockets take
        server.member.put("key" + i, "v".repeat(VALUE_BYTES));
      }
      String request =
          "POST /v3/kv/txn HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
              .formatted(TXN.length(), TXN);
      client.getOutputStream().write(request.getBytes(US_ASCII));
      InputStream answer = client.getInputStream();
      assertThat(new String(answer.readNBytes(12), US_ASCII)).isEqualTo("HTTP/1.1 200");
      assertThat(server.member.memory.used(Share.ANSWERS)).isGreaterThan(9 * VALUE_BYTES);

      assertThat(answer.readAllBytes()).hasSizeGreaterThan(9 * VALUE_BYTES);
      while (server.member.memory.used(Share.ANSWERS) > 0) { // as soon as the server has seen it
        assertThat(server.get("/version").statusCode()).isEqualTo(200);
      }
    }
  }
}
