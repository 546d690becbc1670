package io.coxswain.operator.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.operator.view.ClusterNames;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Follows each [Remedy], and runs each command and StoreTask that a message names, on a real API server. The clusters are paused, so no member starts.
@Tag("e2e")
class RemediesAreAcceptedTest {
  private static final String NAMESPACE = "coxswain-remedies";
  private static final String OBJECTS = "operator/src/test/resources/remedy-objects.yaml";

  /// These run as a server-side dry run, so that every command finds its object.
  private static final Set<String> WRITES =
      Set.of("annotate", "apply", "delete", "label", "patch", "scale", "taint");

  static Stream<Remedy> remedies() {
    return Stream.concat(Remedy.all(), Remedy.inSources());
  }

  static Stream<String> commands() throws IOException {
    return MessageTexts.exampleCommands().stream()
        .filter(command -> !command.startsWith("kubectl coxswain "));
  }

  static List<String> operations() {
    return MessageTexts.find("(?<=StoreTask with )\\w+: \\{[^}]*}");
  }

  @BeforeAll
  static void createObjects() throws IOException, InterruptedException {
    kubectl(
        "apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(NAMESPACE),
        List.of("apply", "-f", "-"));
    kubectl("", List.of("apply", "-f", OBJECTS));
  }

  @AfterEach
  void deleteCluster() throws IOException, InterruptedException {
    kubectl("", List.of("delete", "stc", "config", "--ignore-not-found"));
  }

  @AfterAll
  static void deleteObjects() throws IOException, InterruptedException {
    kubectl("", List.of("delete", "-f", OBJECTS, "--ignore-not-found"));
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

  /// These fields can otherwise be set only at creation, or in steps.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec.tls     | tls: {}
          spec.auth    | tls: {allowPlaintext: true}, auth: {}
          spec.restore | restore: {from: {backup: b}}
          spec.import  | import: {endpoints: ["http://a:2379"]}
          spec.standby | tls: {allowPlaintext: true}, standby: {remoteEndpoints: ["https://a:2379"], credentialsSecretName: a}
          spec.tls, spec.site | tls: {}, site: {name: a, peerURL: "https://{member}.a:2380", peerCertificateName: a.example}
          """)
  void aPrunedFieldCanBeSetAgain(String pruned, String fields)
      throws IOException, InterruptedException {
    String condition = "conditions: [{type: Reported, reason: FieldsPruned, message: '%s'}]";
    createPaused("", condition.formatted("spec.update"));
    assertThatThrownBy(() -> patchSpec(fields)).hasMessageContaining("is invalid");
    patchStatus(condition.formatted(pruned));
    patchSpec(fields);
  }

  /// The member's message for a backup with authentication: set `spec.tls` and `spec.auth`.
  @Test
  void tlsAndAuthCanBeAddedOnlyUntilTheRestoreAtBootstrapHasSucceeded()
      throws IOException, InterruptedException {
    String restore =
        "restore: {id: abcdef0123, startedAt: '2026-01-01T00:00:00Z', message: '', phase: %s}";
    createPaused("restore: {from: {backup: b}}", restore.formatted("Succeeded"));
    assertThatThrownBy(() -> patchSpec("tls: {}, auth: {}")).hasMessageContaining("in one step");
    patchStatus(restore.formatted("Running"));
    patchSpec("tls: {}, auth: {}");
  }

  @Test
  void aNewClusterThatAwaitsItsChoiceGetsTlsAndAuthInOneStep()
      throws IOException, InterruptedException {
    createPaused("", "");
    assertThatThrownBy(() -> patchSpec("tls: {}")).hasMessageContaining("in one step");

    patchSpec("paused: false");
    kubectl(
        "",
        List.of(
            "wait",
            "stc/config",
            "--timeout=2m",
            "--for=jsonpath={.status.conditions[?(@.type==\"SpecAccepted\")].reason}=TransportNotChosen"));

    patchSpec("paused: true, tls: {}, auth: {}");
  }

  @Test
  void tlsThatTheMembersHaveKeptCanBePutBack() throws IOException, InterruptedException {
    String condition = "conditions: [{type: Reported, reason: %s}]";
    createPaused("", condition.formatted("PlaintextRefused"));
    assertThatThrownBy(() -> patchSpec("tls: {}")).hasMessageContaining("in one step");

    patchStatus(condition.formatted("TlsKept"));
    patchSpec("tls: {}");
  }

  /// The operator keeps these parts of the status, because it does not own or compute them.
  private static void createPaused(String fields, String status)
      throws IOException, InterruptedException {
    kubectl(
        """
        apiVersion: coxswain.dev/v1alpha1
        kind: StoreCluster
        metadata: {name: config}
        spec: {paused: true, storage: {size: 1Gi}, %s}
        """
            .formatted(fields),
        List.of("create", "-f", "-"));
    patchStatus(status);
  }

  private static void patchStatus(String fields) throws IOException, InterruptedException {
    kubectl(
        "",
        List.of(
            "patch",
            "stc",
            "config",
            "--type=merge",
            "--subresource=status",
            "--patch=status: {%s}".formatted(fields)));
  }

  private static void patchSpec(String fields) throws IOException, InterruptedException {
    kubectl(
        "",
        List.of("patch", "stc", "config", "--type=merge", "--patch=spec: {%s}".formatted(fields)));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandSucceeds(String command) throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(command.replace("'", "").split(" ", -1)));
    arguments.removeFirst();
    if (arguments.stream().anyMatch(WRITES::contains)) {
      arguments.add("--dry-run=server");
    } else if (arguments.contains("certificaterequest")) {
      // The cluster lacks cert-manager's CRDs, so kubectl only parses the command.
      arguments.add("--help");
    }
    kubectl("", arguments);
  }

  @ParameterizedTest
  @MethodSource("operations")
  void everyStoreTaskIsAcceptedAlsoAsARepetition(String operation)
      throws IOException, InterruptedException {
    for (String annotations : List.of("", ClusterNames.REPEAT_ANNOTATION + ": again")) {
      kubectl(
          """
          apiVersion: coxswain.dev/v1alpha1
          kind: StoreTask
          metadata: {generateName: remedy-, annotations: {%s}}
          spec: {cluster: remedied, %s}
          """
              .formatted(annotations, operation),
          List.of("create", "-f", "-", "--dry-run=server"));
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
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(MessageTexts.ROOT.toFile()).redirectErrorStream(true);
    builder.environment().put("KUBE_EDITOR", "true");
    Process process = builder.start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", command, output).isZero();
  }
}
