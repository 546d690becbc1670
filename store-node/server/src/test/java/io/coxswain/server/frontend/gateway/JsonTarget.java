package io.coxswain.server.frontend.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.frontend.gateway.http.HttpCall;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Every JSON route: a request is answered, never by a fault of ours, and costs nobody on its connection anything. An input holds method
/// and path, and after the first line break the body.
public final class JsonTarget extends GatewayTarget {
  private static final List<String> METHODS = List.of("GET", "HEAD", "OPTIONS", "POST", "PUT");

  public JsonTarget() throws Exception {}

  @Override
  public List<byte[]> examples() throws IOException {
    List<Recorded> recorded = new ArrayList<>(Recorded.read("requests.txt", "answers.txt"));
    recorded.addAll(Recorded.read("json.txt", "json-answers.txt"));
    return recorded.stream()
        .map(request -> request.method() + " " + request.path() + "\n" + request.body())
        .map(text -> text.getBytes(UTF_8))
        .toList();
  }

  @Override
  void send(byte[] input) throws Exception {
    int line = 0;
    while (line < input.length && input[line] != '\n') {
      line++;
    }
    String[] head = new String(input, 0, line, UTF_8).split(" ", 2);
    String method = METHODS.contains(head[0]) ? head[0] : "POST";
    // What no HTTP/2 client could send is for the port's own target.
    String path = "/" + (head.length > 1 ? head[1] : "").replaceAll("[^!-~]|^/", "");
    int bodyBytes = Math.max(0, input.length - line - 1);
    byte[] body = new byte[bodyBytes];
    System.arraycopy(input, input.length - bodyBytes, body, 0, bodyBytes);
    H2Client.Answering answer = connection().send(method, path, "application/json", body, true);
    // A watch that asks for nothing is told nothing.
    String route = HttpCall.of(method, path, Map.of(), Unpooled.EMPTY_BUFFER).path();
    if (!route.startsWith("/v3/watch") && !route.startsWith("/v3beta/watch")) {
      assertThat(answer.status.get(SECONDS, TimeUnit.SECONDS)).isNotEqualTo(500);
    }
    answer.cancel();
  }
}
