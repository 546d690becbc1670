package io.coxswain.tools.command;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.StoreProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/// The importer or the backup agent as a process.
///
/// @param <R> its report
final class HelperProcess<R extends Message> implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final HttpClient http = HttpClient.newHttpClient();
  private final int port = FreePorts.one();
  private final R silent;
  private final StoreProcess process;

  HelperProcess(Path home, R silent, List<String> arguments) throws IOException {
    this.silent = silent;
    process = new StoreProcess(arguments.getFirst(), home.resolve("log"), arguments);
    process.addFlag("--port=" + port);
    process.setVariable("COXSWAIN_REQUEST_TOKEN", "secret");
    process.setVariable("AWS_ACCESS_KEY_ID", "id");
    process.setVariable("AWS_SECRET_ACCESS_KEY", "key");
    process.setVariable("AWS_EC2_METADATA_DISABLED", "true");
    process.start();
  }

  String url() {
    return FreePorts.url(port);
  }

  void kill() {
    process.kill();
  }

  void restart() throws IOException {
    kill();
    process.start();
  }

  /// Answers the HTTP status.
  int request(String name, String token) throws IOException, InterruptedException {
    return send(to("/requests/" + name)
            .header("Authorization", "Bearer " + token)
            .POST(HttpRequest.BodyPublishers.noBody()))
        .statusCode();
  }

  String page(String path) throws IOException, InterruptedException {
    return send(to(path)).body();
  }

  private HttpRequest.Builder to(String path) {
    return HttpRequest.newBuilder(URI.create(url() + path));
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @SuppressWarnings("unchecked")
  private R report() throws InterruptedException {
    try {
      Message.Builder report = silent.toBuilder();
      JsonFormat.parser().merge(page("/status"), report);
      return (R) report.build();
    } catch (IOException notYet) {
      return silent;
    }
  }

  R await(Predicate<R> enough) throws InterruptedException {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      R report = report();
      if (enough.test(report)) {
        return report;
      }
      if (process.exitsWithin(Duration.ofMillis(5)) || System.nanoTime() - end > 0) {
        throw new AssertionError(report + "\n" + log());
      }
    }
  }

  String log() {
    return process.log();
  }

  @Override
  public void close() {
    kill();
    http.shutdownNow();
  }
}
