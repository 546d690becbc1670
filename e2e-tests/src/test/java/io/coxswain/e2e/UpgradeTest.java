package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.history.RegisterHistory;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

@EndToEnd("The last release in RELEASES upgrades to these sources under load.")
class UpgradeTest {
  private static final String NAMESPACE = "upgraded";
  private static final String CHART = TestBed.inRepository("helm/coxswain");

  @Test
  void fromTheLastRelease() {
    Path release = lastRelease();
    String old = release.getFileName().toString();
    for (String program : List.of("operator", "store-node")) {
      Path image = release.resolve(program + ".tar");
      Commands.run(TestBed.script("load-image"), image.toString()).ok();
    }
    TestBed.scaleOperator(0);
    try {
      // The last release runs its pods with a fixed UID.
      TestBed.type(
          "kubectl apply -f - <<<'{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"%s\",\"labels\":{\"testbed.coxswain.dev/any-uid\":\"true\"}}}'"
              .formatted(NAMESPACE));
      install(release.resolve("chart").toString());
      upgradeAClusterOf(old);
    } finally {
      TestBed.type("helm uninstall coxswain --ignore-not-found --wait --namespace " + NAMESPACE);
      applyDefinitions(CHART);
      TestBed.scaleOperator(1);
      TestBed.type("kubectl delete --ignore-not-found namespace " + NAMESPACE);
    }
  }

  private static Path lastRelease() {
    List<String> said =
        Commands.run(TestBed.inRepository("deploy/release.d/previous")).ok().lines().toList();
    return Path.of(said.getLast());
  }

  private static void upgradeAClusterOf(String old) {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes,
                NAMESPACE,
                "config",
                "version: %s\nreplicas: 3\nstorage: {size: 1Gi}\nupdate: {minStableSeconds: 5}"
                    .formatted(old))) {
      awaitVersion(store, old);
      store.etcdctl("put", "written-by", old).ok();
      String written = store.etcdctl("get", "written-by").ok();
      List<String> pods = uids(store);
      try (Load load = Load.start(2, store::endpoints)) {
        install(CHART);
        awaitAPassOfTheOperator(store);
        assertThat(uids(store)).as("pods after the operator's upgrade").hasSameElementsAs(pods);

        String present = TestBed.type("sed -n 's/^appVersion: //p' %s/Chart.yaml".formatted(CHART));
        store.patch("{\"spec\":{\"version\":\"%s\"}}".formatted(present.strip()));
        awaitVersion(store, present.strip());

        RegisterHistory history = load.stop();
        assertThat(history.violations()).as(store::describe).isEmpty();
        assertThat(history.acknowledgedWrites()).isPositive();
      }
      assertThat(store.etcdctl("get", "written-by").ok()).contains(old).isEqualTo(written);
    }
  }

  private static void install(String chart) {
    applyDefinitions(chart);
    TestBed.type(
        "helm upgrade --install coxswain %s --namespace %s --create-namespace --wait"
            .formatted(chart, NAMESPACE));
  }

  private static void applyDefinitions(String chart) {
    TestBed.type(
        "helm show crds %s | kubectl apply --server-side --force-conflicts -f -".formatted(chart));
  }

  /// By an edit that restarts nobody.
  private static void awaitAPassOfTheOperator(StoreUnderTest store) {
    store.patch("{\"spec\":{\"update\":{\"minStableSeconds\":6}}}");
    Long edited = Objects.requireNonNull(store.resource().get()).getMetadata().getGeneration();
    store.await("the new operator's first pass", now -> edited.equals(now.observedGeneration()));
    store.awaitSettled(3);
  }

  /// Status has it from the members themselves.
  private static void awaitVersion(StoreUnderTest store, String version) {
    store.await(
        "all members run " + version,
        status -> status.version() != null && version.equals(status.version().current()));
    store.awaitSettled(3);
  }

  private static List<String> uids(StoreUnderTest store) {
    return store.pods().stream().map(pod -> pod.getMetadata().getUid()).toList();
  }
}
