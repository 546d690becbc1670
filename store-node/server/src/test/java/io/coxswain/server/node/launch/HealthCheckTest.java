package io.coxswain.server.node.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HealthCheckTest {
  @Test
  void onlyAReadyMemberPasses() throws IOException {
    AtomicInteger status = new AtomicInteger(200);
    HttpServer member =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    member.createContext(
        "/readyz",
        exchange -> {
          exchange.sendResponseHeaders(status.get(), -1);
          exchange.close();
        });
    member.start();
    String url = "http://localhost:" + member.getAddress().getPort();
    try {
      assertThat(check(url)).startsWith("0 ");
      status.set(503);
      assertThat(check(url)).startsWith("1 ").contains("503");
      assertThat(check(url.replace("http", "https")))
          .startsWith("1 ")
          .contains("--listen-metrics-urls");
    } finally {
      member.stop(0);
    }
    assertThat(check(url)).startsWith("1 ").contains("does not respond");
  }

  private static String check(String url) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    return HealthCheck.run(List.of(url), new PrintStream(out, true, UTF_8))
        + " "
        + out.toString(UTF_8);
  }
}
