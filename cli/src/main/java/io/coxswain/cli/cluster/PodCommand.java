package io.coxswain.cli.cluster;

import com.google.common.base.Throwables;
import io.coxswain.client.Failures;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ContainerResource;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/// Executes `coxswain-store` in a running container.
final class PodCommand {
  private static final int EXIT_CODE_MAX = 2;

  private PodCommand() {}

  /// Returns the command's exit code.
  static int execute(
      ContainerResource container, List<String> arguments, PrintWriter out, PrintWriter err) {
    String[] words =
        Stream.concat(Stream.of("/usr/bin/coxswain-store"), arguments.stream())
            .toArray(String[]::new);
    try (LineRelay results = new LineRelay(out);
        LineRelay messages = new LineRelay(err);
        ExecWatch command = container.writingOutput(results).writingError(messages).exec(words)) {
      Integer exitCode = command.exitCode().exceptionally(_ -> -1).join();
      if (exitCode == null || exitCode < 0) {
        throw new UserError(
            "the connection to the pod was lost before the command finished. Run it again.");
      }
      if (exitCode > EXIT_CODE_MAX) {
        throw new UserError(
            "the command was stopped with exit code %d. Its pod was deleted, or ran out of memory"
                + " or disk: check spec.pod.resources and spec.backup.scratch, and run it again.",
            exitCode);
      }
      return exitCode;
    } catch (KubernetesClientException refused) {
      // Always suggest checking RBAC, because a failed WebSocket handshake may lack the HTTP status
      // that would identify the cause.
      throw new UserError(
          "cannot execute the command in the pod: %s. Check that you have the RBAC permissions get"
              + " and create on pods/exec.",
          Failures.describe(Throwables.getRootCause(refused)));
    }
  }
}
