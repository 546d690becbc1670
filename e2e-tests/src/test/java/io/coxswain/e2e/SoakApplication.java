package io.coxswain.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// One process of `tools/workloads/soak`. It runs on the host, so no fault stops it.
final class SoakApplication implements AutoCloseable {
  private final String user;
  private final Process process;
  private final SoakHistory history = new SoakHistory();

  /// @param user may write the keys under its name
  SoakApplication(KubernetesClient kubernetes, Path directory, String user, List<String> hosts)
      throws IOException {
    this.user = user;
    Path secret = Files.createDirectory(directory.resolve(user));
    for (Map.Entry<String, String> file :
        SoakCluster.certificate(kubernetes, SoakCluster.NAME, "user-" + user).files().entrySet()) {
      Files.write(secret.resolve(file.getKey()), Base64.getDecoder().decode(file.getValue()));
    }
    // The control machine runs both the API server and the DNS server.
    String dnsServer = kubernetes.getMasterUrl().getHost();
    List<String> command =
        new ArrayList<>(List.of(TestBed.tool("soak"), dnsServer, secret.toString(), user + "/"));
    hosts.forEach(host -> command.add("https://%s.%s.svc:2379".formatted(host, TestBed.NAMESPACE)));
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    Thread.ofPlatform()
        .daemon()
        .start(() -> process.inputReader(UTF_8).lines().forEach(history::add));
  }

  /// Waits until every kind of call works and the watches have caught up, and checks the history.
  void audit() throws IOException {
    int before = history.audits();
    assertThat(history.violations()).as("the history of %s", user).isEmpty();
    process.getOutputStream().write('\n');
    process.getOutputStream().flush();
    Await.until(
        "the audit of " + user,
        StoreUnderTest.PATIENCE,
        history::awaiting,
        _ -> history.audits() > before || !process.isAlive());
    assertThat(history.violations()).as("the history of %s", user).isEmpty();
    assertThat(process.isAlive()).as("whether the application of %s runs", user).isTrue();
  }

  void report() {
    Reporter.say("  %s: %s so far", user, history);
    history
        .takeFailures()
        .forEach((error, count) -> Reporter.say("    %d failed: %s", count, error));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
