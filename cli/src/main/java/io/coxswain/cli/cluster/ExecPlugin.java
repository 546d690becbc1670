package io.coxswain.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ExecConfig;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Runs a kubeconfig's exec credential plugin as kubectl does. The plugin inherits the CLI's
/// stderr, and also its stdin if that is a terminal. Thread-safe.
final class ExecPlugin {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final ExecConfig exec;
  private final String command;
  private final Map<String, Object> cluster;
  private @Nullable Credential cached;

  /// The plugin's response: a token, a certificate and its key in PEM, or both. Absent fields are
  /// empty.
  record Credential(String token, String certificate, String key, Instant expires) {
    @Override
    public String toString() {
      return "a credential that expires at " + expires;
    }
  }

  /// @param kubeconfig the file that names the plugin
  /// @param cluster the cluster information to pass to a plugin that sets `provideClusterInfo`
  ExecPlugin(ExecConfig exec, Path kubeconfig, Map<String, Object> cluster) {
    String given = requireNonNullElse(exec.getCommand(), "");
    if (given.isEmpty() || exec.getApiVersion() == null) {
      throw new UserError("the exec plugin in %s needs a command and an apiVersion.", kubeconfig);
    }
    this.exec = exec;
    this.command =
        given.contains("/")
            ? kubeconfig.toAbsolutePath().resolveSibling(given).normalize().toString()
            : given;
    this.cluster = cluster;
  }

  /// Runs the plugin unless its last credential is still valid.
  synchronized Credential credential() {
    if (cached == null || !Instant.now().isBefore(cached.expires())) {
      try {
        cached = parse(run());
      } catch (IOException failed) {
        throw pluginError("cannot be read: " + failed.getMessage());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw pluginError("was interrupted");
      }
    }
    return cached;
  }

  private String run() throws IOException, InterruptedException {
    boolean interactive = isInteractive();
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(requireNonNullElse(exec.getArgs(), List.of()));
    ProcessBuilder builder =
        new ProcessBuilder(arguments)
            .redirectError(Redirect.INHERIT)
            .redirectInput(interactive ? Redirect.INHERIT : Redirect.PIPE);
    if (exec.getEnv() != null) {
      exec.getEnv()
          .forEach(one ->
              builder.environment().put(one.getName(), requireNonNullElse(one.getValue(), "")));
    }
    builder.environment().put("KUBERNETES_EXEC_INFO", buildExecInfoJson(interactive));
    Process process = start(builder);
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    int exitCode = process.waitFor();
    if (exitCode != 0) {
      throw pluginError("failed with exit code " + exitCode);
    }
    return output;
  }

  private Process start(ProcessBuilder builder) {
    try {
      return builder.start();
    } catch (IOException missing) {
      throw new UserError(
          "the kubeconfig's exec plugin cannot be started: %s%n%s",
          String.valueOf(missing.getMessage()).strip(),
          requireNonNullElse(
                  exec.getInstallHint(), "Install it, or correct its command in the kubeconfig.")
              .strip());
    }
  }

  private boolean isInteractive() throws IOException, InterruptedException {
    String mode = requireNonNullElse(exec.getInteractiveMode(), "IfAvailable");
    // Ask the shell whether stdin is a terminal. System.console() cannot tell, because it is also
    // null when only stdout is redirected, such as to a pager.
    boolean interactive =
        !mode.equals("Never")
            && new ProcessBuilder("/bin/sh", "-c", "test -t 0").inheritIO().start().waitFor() == 0;
    if (mode.equals("Always") && !interactive) {
      throw pluginError("has interactiveMode: Always, but standard input is not a terminal");
    }
    return interactive;
  }

  private String buildExecInfoJson(boolean interactive) {
    ObjectNode request =
        JSON.createObjectNode()
            .put("apiVersion", exec.getApiVersion())
            .put("kind", "ExecCredential");
    ObjectNode spec = request.putObject("spec").put("interactive", interactive);
    if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
      spec.set("cluster", JSON.valueToTree(cluster));
    }
    return request.toString();
  }

  /// Parses the plugin's output. Error messages omit the output, which can hold a token.
  private Credential parse(String output) {
    try {
      JsonNode response = JSON.readTree(output);
      if (!response.path("apiVersion").asText().equals(exec.getApiVersion())) {
        throw pluginError("printed no ExecCredential of apiVersion " + exec.getApiVersion());
      }
      JsonNode status = response.path("status");
      String expires = status.path("expirationTimestamp").asText("");
      Credential credential =
          new Credential(
              status.path("token").asText(""),
              status.path("clientCertificateData").asText(""),
              status.path("clientKeyData").asText(""),
              expires.isEmpty() ? Instant.MAX : Instant.parse(expires));
      if (credential.certificate().isEmpty() != credential.key().isEmpty()
          || (credential.token().isEmpty() && credential.key().isEmpty())) {
        throw pluginError("returned neither a token nor a certificate with its key");
      }
      return credential;
    } catch (JsonProcessingException | DateTimeParseException _) {
      throw pluginError("printed no valid ExecCredential");
    }
  }

  private UserError pluginError(String problem) {
    return new UserError(
        "the kubeconfig's exec plugin %s %s. Check that kubectl get pods works.", command, problem);
  }
}
