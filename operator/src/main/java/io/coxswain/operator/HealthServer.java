package io.coxswain.operator;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.coxswain.operator.metrics.OperatorMetrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Serves the probes and `/metrics`. `/healthz` succeeds while the process runs, and `/readyz` once
/// the operator has started.
final class HealthServer implements AutoCloseable {
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  private final HttpServer server;

  /// @param ready whether this replica is reconciling or could take over
  /// @param metrics supplies the metrics in the Prometheus text format
  HealthServer(int port, BooleanSupplier ready, Supplier<String> metrics) throws IOException {
    server = HttpServer.create(new InetSocketAddress(port), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/healthz", exchange -> respondToProbe(exchange, true));
    server.createContext("/readyz", exchange -> respondToProbe(exchange, ready.getAsBoolean()));
    server.createContext(
        "/metrics", exchange -> respond(exchange, OK, OperatorMetrics.CONTENT_TYPE, metrics.get()));
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  private static void respondToProbe(HttpExchange exchange, boolean healthy) throws IOException {
    respond(
        exchange,
        healthy ? OK : UNAVAILABLE,
        "text/plain; charset=utf-8",
        healthy ? "ok\n" : "not ready\n");
  }

  private static void respond(HttpExchange exchange, int code, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(code, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
