package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.history.RegisterHistory;
import io.coxswain.history.RegisterHistory.Operation;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// The kube-apiserver of the control plane tutorial, and a client that uses its ConfigMaps as registers.
final class SoakControlPlane implements AutoCloseable {
  private static final int WRITES_PER_REGISTER = 200;

  private final KubernetesClient tenant;
  private final RegisterHistory history = new RegisterHistory();
  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
  private int register;
  private long value;
  private int failures;

  SoakControlPlane(Tutorial tutorial) {
    tutorial.follow("## Create the API server's credentials");
    tutorial.follow("## Start the API server");
    tutorial.follow("## Use the API server");
    Config config = Config.fromKubeconfig(Path.of("/tmp/tenant/kubeconfig").toFile());
    // The client ignores tls-server-name.
    config.setTrustCerts(true);
    config.setDisableHostnameVerification(true);
    config.setNamespace("default");
    config.setRequestRetryBackoffLimit(0);
    tenant = new KubernetesClientBuilder().withConfig(config).build();
    var _ = writer.scheduleWithFixedDelay(this::write, 0, 500, TimeUnit.MILLISECONDS);
  }

  private synchronized void write() {
    String name = "register-" + register;
    ConfigMap next =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(name)
            .endMetadata()
            .addToData("value", Long.toString(++value))
            .build();
    long start = System.nanoTime();
    boolean known = true;
    try {
      tenant.resource(next).serverSideApply();
    } catch (KubernetesClientException _) {
      known = false;
      failures++;
    }
    history.add(new Operation(name, Operation.Kind.WRITE, value, start, System.nanoTime(), known));
    if (!known || value == WRITES_PER_REGISTER) {
      register++;
      value = 0;
    }
  }

  /// Waits until writes work, and checks that a list has every acknowledged one.
  void audit() {
    long before = history.acknowledgedWrites();
    Await.until(
        "a write through kube-apiserver",
        StoreUnderTest.PATIENCE,
        history::acknowledgedWrites,
        now -> now > before);
    Await.until(
        "a list through kube-apiserver", StoreUnderTest.PATIENCE, this::readAll, read -> read);
    assertThat(history.violations()).as("the history of kube-apiserver").isEmpty();
  }

  private synchronized boolean readAll() {
    long start = System.nanoTime();
    Map<String, String> values;
    try {
      values =
          tenant.configMaps().list().getItems().stream()
              .collect(
                  Collectors.toMap(
                      map -> map.getMetadata().getName(),
                      map -> map.getData().getOrDefault("value", "0")));
    } catch (KubernetesClientException _) {
      return false;
    }
    long end = System.nanoTime();
    for (String name : history.registers()) {
      long read = Long.parseLong(values.getOrDefault(name, "0"));
      history.add(new Operation(name, Operation.Kind.READ, read, start, end, true));
    }
    return true;
  }

  synchronized void report() {
    Reporter.say(
        "  kube-apiserver: %d writes so far, and %d failed",
        history.acknowledgedWrites(), failures);
  }

  @Override
  public void close() {
    writer.close();
    tenant.close();
  }
}
