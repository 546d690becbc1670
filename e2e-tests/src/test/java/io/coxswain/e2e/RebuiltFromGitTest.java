package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EndToEnd("Manifests that are applied again after a total loss neither ignore nor discard data.")
class RebuiltFromGitTest {
  private static final String NAME = "rebuilt";
  private static final String SPEC =
      "replicas: 1\nstorage: {size: 1Gi}\nbackup: {storage: {claimName: rebuilt-backups}}\n"
          + StoreUnderTest.LOW_CPU_POD;
  private static final String IF_AVAILABLE = SPEC + "\nrestore: {ifAvailable: true}";

  private final KubernetesClient kubernetes = TestBed.connect();
  private final StoreUnderTest store = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, NAME);

  @BeforeEach
  void createStorage() {
    deleteLeftovers();
    TestBed.type(
        """
        kubectl apply -f - <<EOF
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: rebuilt-backups}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        EOF
        """);
  }

  @AfterEach
  void cleanUp() {
    try (kubernetes) {
      store.close();
      deleteLeftovers();
    }
  }

  private static void deleteLeftovers() {
    TestBed.type(
        "kubectl delete storebackups,storetasks --all && kubectl delete pvc rebuilt-backups"
            + " --ignore-not-found");
  }

  @Test
  void oneManifestServesTheInstallationAndTheRebuild() {
    store.createAgain(IF_AVAILABLE);
    String first = store.awaitSettled(1).clusterId();
    store.etcdctl("put", "key", "value").ok();
    TestBed.type("kubectl coxswain backup " + NAME);
    store.removeLeftovers();

    store.createAgain(SPEC);
    assertThat(store.awaitReason("Stalled", "EarlierBackupsFound"))
        .contains("clusterId: \"" + first + "\"", "coxswain.dev/start-anyway=");
    assertThat(store.volumes()).isEmpty();
    store.removeLeftovers();

    store.createAgain(IF_AVAILABLE);
    String second = store.awaitSettled(1).clusterId();
    assertThat(store.etcdctl("get", "key", "--print-value-only").ok().strip()).isEqualTo("value");

    StoreTaskStatus task =
        Tasks.carryOut(
            Tasks.of(kubernetes, TestBed.NAMESPACE, "old", "cluster: rebuilt, restore: {}"));
    assertThat(task.phase()).isEqualTo(StoreTaskStatus.Phase.REJECTED);
    assertThat(task.message()).endsWith("clusterId: \"" + second + "\"");
  }
}
