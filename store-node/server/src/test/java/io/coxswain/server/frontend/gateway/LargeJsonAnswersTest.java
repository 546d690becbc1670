package io.coxswain.server.frontend.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;

class LargeJsonAnswersTest {
  private static final int CLIENTS = 8;

  /// So many that they are sent in pieces.
  private static final int VALUE_BYTES = 300_000;

  /// The calls inside the process may not be mixed up while the first of them connects.
  @RepeatedTest(10)
  void everyClientOfAFreshMemberGetsItsOwn() throws Exception {
    try (GatewayUnderTest server = new GatewayUnderTest()) {
      List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        server.member.put("key" + i, "v".repeat(VALUE_BYTES));
      }
      for (int i = 0; i < CLIENTS; i++) {
        String range = "{\"key\":\"%s\"}".formatted(encoded(i));
        answers.add(
            CompletableFuture.supplyAsync(() -> ask(server, range), Thread::startVirtualThread));
      }
      for (int i = 0; i < CLIENTS; i++) {
        HttpResponse<String> answer =
            answers.get(i).get(GatewayUnderTest.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).hasSizeGreaterThan(VALUE_BYTES).contains(encoded(i));
      }
    }
  }

  private static String encoded(int client) {
    return Base64.getEncoder().encodeToString(("key" + client).getBytes(StandardCharsets.UTF_8));
  }

  private static HttpResponse<String> ask(GatewayUnderTest server, String range) {
    try {
      return server.send("POST", "/v3/kv/range", range);
    } catch (Exception failure) {
      throw new AssertionError(failure);
    }
  }
}
