package io.coxswain.e2e;

import io.coxswain.harness.Release;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The Kubernetes that `e2e-tests/run` has started, with the operator installed.
final class TestBed {
  /// Where stories live; the policy is the strictest that Kubernetes enforces.
  static final String NAMESPACE = "coxswain-stories";

  /// Where the operator lives.
  static final String OPERATOR_NAMESPACE = "coxswain-system";

  private TestBed() {}

  static KubernetesClient connect() {
    Config config = Config.fromKubeconfig(kubeconfig().toFile());
    KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build();
    client
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(NAMESPACE)
                .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                .endMetadata()
                .build())
        .serverSideApply();
    return client;
  }

  static Path kubeconfig() {
    return Path.of(setting("COXSWAIN_E2E_KUBECONFIG"));
  }

  /// The IP address at which a local test cluster serves its NodePorts.
  static String nodeAddress(KubernetesClient kubernetes) {
    return kubernetes
        .nodes()
        .withName("node1")
        .require()
        .getStatus()
        .getAddresses()
        .getFirst()
        .getAddress();
  }

  /// The real etcdctl.
  static String etcdctl() {
    return setting("COXSWAIN_E2E_ETCDCTL");
  }

  /// Another program of that Kubernetes.
  static String program(String name) {
    return Path.of(etcdctl()).resolveSibling(name).toString();
  }

  /// Runs the real kubectl on that Kubernetes.
  static Commands.Answer kubectl(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add("kubectl");
    command.add("--kubeconfig=" + kubeconfig());
    command.addAll(List.of(arguments));
    return Commands.run(command);
  }

  /// Types a line into a shell whose kubectl works in the namespace of the stories, again and again until it
  /// succeeds: some need what the one before has only begun. Answers what it printed.
  static String type(String line) {
    return type(line, answer -> answer.exitCode() == 0);
  }

  /// The same, until it answers as wanted.
  static String type(String line, Predicate<Commands.Answer> wanted) {
    String prepared =
        """
        set -o pipefail
        KUBECONFIG=$(mktemp)
        trap 'rm -f "$KUBECONFIG"' EXIT
        export KUBECONFIG
        cat '%s' >"$KUBECONFIG"
        kubectl config set-context --current --namespace=%s >/dev/null
        %s
        """
            .formatted(kubeconfig(), NAMESPACE, line);
    return Await.until(
            line, StoreUnderTest.PATIENCE, () -> Commands.run("bash", "-c", prepared), wanted)
        .text();
  }

  /// A member's data directory. The local test cluster keeps volumes in directories of this machine.
  static Path dataDirectory(KubernetesClient kubernetes, String claim) {
    String volume =
        kubernetes
            .persistentVolumeClaims()
            .inNamespace(NAMESPACE)
            .withName(claim)
            .get()
            .getSpec()
            .getVolumeName();
    return Path.of(
        kubernetes.persistentVolumes().withName(volume).get().getSpec().getLocal().getPath(),
        "data");
  }

  /// The operator here serves every namespace: a story with an operator of its own lets it rest.
  static void scaleOperator(int replicas) {
    type(
        "kubectl --namespace %1$s scale deployment/coxswain --replicas=%2$d && kubectl --namespace %1$s rollout status deployment/coxswain"
            .formatted(OPERATOR_NAMESPACE, replicas));
  }

  /// Brings one of its programs to the nodes, as the image `localhost/NAME:local`.
  static void loadProgram(String name) {
    Commands.run(script("load-program"), name).ok();
  }

  /// Builds a release and loads its images. Returns the directory with its chart.
  static Path loadRelease(Release release) {
    Path built = Path.of(lastLine(inRepository("deploy/release.d/previous"), release.version()));
    for (String image : List.of("operator.tar", "store-node.tar")) {
      Commands.run(script("load-image"), built.resolve(image).toString()).ok();
    }
    return built;
  }

  /// The version of these sources.
  static String version() {
    return lastLine("sed", "-n", "s/^appVersion: //p", inRepository("helm/coxswain/Chart.yaml"));
  }

  /// Builds a family of `e2e-tests/tools`, and returns the path of its program with the same name.
  static String tool(String name) {
    return lastLine(inRepository("e2e-tests/tools/build"), name) + "/" + name;
  }

  private static String lastLine(String... command) {
    return Commands.run(command).ok().lines().toList().getLast();
  }

  /// A script of the test bed.
  static String script(String name) {
    return inRepository("e2e-tests/testbed/" + name);
  }

  /// A file of the repository, by its path from the root.
  static String inRepository(String path) {
    return Path.of(System.getProperty("coxswain.root"), path).toString();
  }

  private static String setting(String variable) {
    String value = System.getenv(variable);
    if (value == null || value.isEmpty()) {
      throw new IllegalStateException(
          variable + " is not set: stories need a test bed; run them by e2e-tests/run");
    }
    return value;
  }
}
