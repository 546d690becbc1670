package io.coxswain.operator.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Follows each [Remedy] with kubectl on a real API server. The clusters are paused, so no member starts.
@Tag("e2e")
class RemediesAreAcceptedTest {
  private static final String NAMESPACE = "coxswain-remedies";

  static Stream<Remedy> remedies() {
    return Remedy.all();
  }

  @BeforeAll
  static void createNamespace() throws IOException, InterruptedException {
    kubectl(
        "apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(NAMESPACE),
        List.of("apply", "-f", "-"));
  }

  @AfterEach
  void deleteCluster() throws IOException, InterruptedException {
    kubectl("", List.of("delete", "stc", "config", "--ignore-not-found"));
  }

  @AfterAll
  static void deleteNamespace() throws IOException, InterruptedException {
    kubectl("", List.of("delete", "namespace", NAMESPACE));
  }

  @ParameterizedTest
  @MethodSource("remedies")
  void theApiServerAcceptsEveryStep(Remedy remedy) throws IOException, InterruptedException {
    ObjectNode spec = remedy.spec().deepCopy();
    kubectl(
        """
        apiVersion: coxswain.dev/v1alpha1
        kind: StoreCluster
        metadata: {name: config}
        spec: %s
        """
            .formatted(spec.put("paused", true)),
        List.of("create", "-f", "-"));

    assertThat(remedy.steps()).as(remedy.message()).isNotEmpty();
    for (List<String> step : remedy.steps()) {
      boolean resumes = step.getLast().contains("\"paused\":false");
      kubectl(
          "",
          resumes ? Stream.concat(step.stream(), Stream.of("--dry-run=server")).toList() : step);
    }
  }

  private static void kubectl(String input, List<String> arguments)
      throws IOException, InterruptedException {
    String kubeconfig =
        Objects.requireNonNull(
            System.getenv("COXSWAIN_E2E_KUBECONFIG"),
            "COXSWAIN_E2E_KUBECONFIG is not set: run this test with e2e-tests/run");
    List<String> command =
        new ArrayList<>(List.of("kubectl", "--kubeconfig=" + kubeconfig, "-n", NAMESPACE));
    command.addAll(arguments);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", command, output).isZero();
  }
}
