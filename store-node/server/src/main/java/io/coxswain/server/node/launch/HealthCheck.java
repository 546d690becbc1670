package io.coxswain.server.node.launch;

import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;

/// Implements `coxswain-store health [URL]`, for container engines whose health checks can only run
/// a command. It runs in the launcher's small JVM, because the check's memory counts against the
/// container's limit.
final class HealthCheck {
  private static final String DEFAULT_URL = "http://127.0.0.1:2379";

  private HealthCheck() {}

  /// Requests `/readyz`. It sets no timeout, because the container engine applies its own.
  ///
  /// @return the exit code: 0 if the member is ready, and otherwise 1
  static int run(List<String> arguments, PrintStream out) {
    String url = arguments.isEmpty() ? DEFAULT_URL : arguments.getFirst();
    if (arguments.size() > 1 || !url.matches("http://[^/]+/?")) {
      out.println(
          "Usage: coxswain-store health [http://HOST:PORT]. If the client port uses TLS, pass an"
              + " http URL of --listen-metrics-urls.");
      return 1;
    }
    try {
      var request =
          (HttpURLConnection)
              URI.create(url).resolve("/readyz").toURL().openConnection(Proxy.NO_PROXY);
      int status = request.getResponseCode();
      boolean ready = status == HttpURLConnection.HTTP_OK;
      out.println(
          ready ? url + " is ready" : url + " is not ready: /readyz responds with " + status);
      return ready ? 0 : 1;
    } catch (IOException | IllegalArgumentException unreachable) {
      out.println(url + " does not respond: " + unreachable.getMessage());
      return 1;
    }
  }
}
