package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
    "The production example forms across three zones, serves its user, backs up and survives a"
        + " drain.")
class ProductionExampleTest {
  private static final String EXAMPLE = TestBed.inRepository("deploy/examples/production.yaml");
  private static final String NAME = "config";

  private final KubernetesClient kubernetes = TestBed.connect();

  @AfterEach
  void cleanUp() {
    try (kubernetes) {
      kubernetes
          .nodes()
          .list()
          .getItems()
          .forEach(node -> TestBed.kubectl("uncordon", node.getMetadata().getName()).ok());
      forgetSecretsAndRecords();
    }
  }

  private static void forgetSecretsAndRecords() {
    TestBed.type(
        "kubectl delete storebackups --all && kubectl delete secret s3 backup-key"
            + " --ignore-not-found");
  }

  @Test
  void worksWithNothingButItsSecretsAndAnEndpoint(@TempDir Path directory) throws IOException {
    assertThat(kubernetes.nodes().list().getItems())
        .as("start the test cluster with COXSWAIN_TESTBED_NODES=3")
        .hasSizeGreaterThanOrEqualTo(3);
    forgetSecretsAndRecords();
    try (S3Server s3 = new S3Server(kubernetes, directory);
        StoreUnderTest store = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, NAME)) {
      TestBed.type(
          "kubectl create secret generic s3 --from-literal=AWS_ACCESS_KEY_ID=my-id"
              + " --from-literal=AWS_SECRET_ACCESS_KEY=my-secret");
      TestBed.type(
          "kubectl create secret generic backup-key --from-literal=key=$(openssl rand -base64 32)");
      TestBed.type(
          "sed 's|# endpoint: .*|endpoint: %s|' %s | kubectl apply -f -"
              .formatted(s3.endpoint().get("https://s3.example.com"), EXAMPLE));
      awaitHealthy(store);
      assertThat(store.awaitSettled(3).members())
          .extracting(MemberStatus::zone)
          .doesNotContainNull()
          .doesNotHaveDuplicates();
      EtcdctlPod shop = new EtcdctlPod(kubernetes, NAME).with(NAME + "-user-shop");
      assertThat(shop.run("put", "shop/hello", "world")).isEqualTo("OK\n");

      String node =
          TestBed.type(
                  "kubectl get pods -l app.kubernetes.io/component=backup -o"
                      + " jsonpath='{.items[0].spec.nodeName}'")
              .strip();
      TestBed.kubectl("drain", node, "--timeout=110s").ok();
      assertThat(shop.run("get", "shop/hello", "--print-value-only")).isEqualTo("world\n");
      TestBed.kubectl("uncordon", node).ok();
      awaitHealthy(store);
    }
  }

  private static void awaitHealthy(StoreUnderTest store) {
    store.awaitSettled(3);
    store.awaitReason("BackupReady", "BackupCurrent");
    for (String type : List.of("Ready", "CertificatesReady", "AuthReady", "TopologyHealthy")) {
      store.await(type, status -> StoreUnderTest.is(status, type, "True"));
    }
  }
}
