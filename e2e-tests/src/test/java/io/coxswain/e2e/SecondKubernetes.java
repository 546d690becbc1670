package io.coxswain.e2e;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/// Another local test cluster with its own API server and operator, routed to the first.
record SecondKubernetes(int number) implements AutoCloseable {
  /// Chooses a cluster number that has neither an interface nor a state directory.
  static SecondKubernetes unused() {
    return IntStream.rangeClosed(1, 9)
        .filter(number -> !Files.exists(Path.of("/sys/class/net/coxswain" + number)))
        .mapToObj(SecondKubernetes::new)
        .filter(cluster ->
            cluster.shell("source e2e-tests/testbed/settings.sh; test ! -e \"$bed\"").exitCode()
                == 0)
        .findFirst()
        .orElseThrow(() -> new AssertionError("all numbers for local test clusters are in use"));
  }

  /// Starts the cluster, and returns a client for its API server.
  KubernetesClient start() {
    shell("deploy/local/up --install-only").ok();
    Commands.run(TestBed.script("connect"), Integer.toString(number)).ok();
    return new KubernetesClientBuilder()
        .withConfig(Config.fromKubeconfig(kubeconfig().toFile()))
        .build();
  }

  Path kubeconfig() {
    return Path.of(
        shell("source e2e-tests/testbed/settings.sh; echo \"$kubeconfig\"").ok().strip());
  }

  private Commands.Answer shell(String line) {
    return Commands.run(
        "env",
        "--chdir=" + TestBed.inRepository(""),
        "--unset=COXSWAIN_TESTBED_HOME",
        "--unset=COXSWAIN_TESTBED_NETWORK",
        "--unset=E2E_KUBECONFIG",
        "COXSWAIN_TESTBED=" + number,
        "COXSWAIN_TESTBED_NODES=1",
        "COXSWAIN_BUILT=1",
        "bash",
        "-c",
        line);
  }

  @Override
  public void close() {
    shell("deploy/local/down").ok();
  }
}
