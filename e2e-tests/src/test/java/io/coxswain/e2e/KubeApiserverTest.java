package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Objects;
import org.junit.jupiter.api.Test;

@EndToEnd("A kube-apiserver on a StoreCluster survives a failover and a restore.")
class KubeApiserverTest {
  private static final String NAME = "registry";
  private static final String TENANT =
      "kubectl --kubeconfig /tmp/tenant/kubeconfig --request-timeout=20s ";
  private static final String BACKUP = "backup: {storage: {claimName: backups}}";
  private static final String RESTORED =
      """
      storage: {size: 1Gi}
      tls: {}
      auth: {users: [{name: kube, root: true}]}
      networkPolicy: {}
      %s
      restore: {from: {backup: now}}
      """
          .formatted(BACKUP);

  @Test
  void keepsItsObjectsHere() {
    try (KubernetesClient kubernetes = TestBed.connect();
        Tutorial tutorial = new Tutorial("control-plane");
        StoreUnderTest store = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, NAME)) {
      tutorial.followUpTo("## Test a failover");
      compactOften();
      store.crash(
          Objects.requireNonNull(Objects.requireNonNull(store.awaitSettled(3).leader()).name()));
      TestBed.type(TENANT + "create configmap after");
      assertThat(TestBed.type(TENANT + "get configmaps --output=name"))
          .contains("configmap/before", "configmap/after");
      EtcdctlPod root = new EtcdctlPod(kubernetes, NAME).with(NAME + "-root");
      assertThat(root.run("get", "/registry/configmaps/default/", "--prefix", "--keys-only"))
          .contains("/registry/configmaps/default/before");
      assertThat(TestBed.type("kubectl logs deployment/tenant"))
          .doesNotContain("permission denied");
      try {
        backUp(store, root);
        startsOnARestoredCluster(store, root);
      } finally {
        TestBed.type("kubectl delete pvc backups --ignore-not-found --wait=false");
      }
    }
  }

  /// So that the story sees whether its user may.
  private static void compactOften() {
    TestBed.type(
        """
        kubectl patch deployment tenant --type=json --patch='[{"op": "add", \
        "path": "/spec/template/spec/containers/0/command/-", "value": "--etcd-compaction-interval=10s"}]'
        """);
    TestBed.type("kubectl rollout status deployment/tenant --timeout=110s");
  }

  private static void backUp(StoreUnderTest store, EtcdctlPod root) {
    TestBed.type(
        "echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups}, spec:"
            + " {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | sed '1i"
            + " ---' | kubectl apply -f -");
    TestBed.type("kubectl patch stc %s --type=merge --patch='spec: {%s}'".formatted(NAME, BACKUP));
    store.await("its backups", status -> StoreUnderTest.is(status, "BackupReady", "True"));
    root.run("user", "add", "byhand:secret");
    root.run("user", "grant-role", "byhand", "root");
    TestBed.type(
        "kubectl delete storebackups --all && printf 'apiVersion: coxswain.dev/v1alpha1\\nkind:"
            + " StoreBackup\\nmetadata: {name: now}\\nspec: {cluster: registry}' | kubectl create"
            + " -f -");
    TestBed.type("kubectl wait storebackup/now --for=jsonpath='{.status.phase}'=Verified");
  }

  private static void startsOnARestoredCluster(StoreUnderTest store, EtcdctlPod root) {
    TestBed.type(TENANT + "create configmap later");
    TestBed.type("kubectl scale deployment tenant --replicas=0");
    TestBed.type("kubectl delete pod --selector=app=tenant");
    store.removeLeftovers();

    store.createAgain(RESTORED);
    store.awaitSettled(3);
    assertThat(store.awaitReason("AuthReady", "AuthEnabled"))
        .contains("locked because they have no role: byhand");
    assertThatThrownBy(
            () -> root.with(NAME + "-client-tls").run("--user=byhand:secret", "get", "a"))
        .hasMessageContaining("permission denied");
    TestBed.type("kubectl scale deployment tenant --replicas=1");
    assertThat(TestBed.type(TENANT + "get configmaps --output=name"))
        .contains("configmap/after")
        .doesNotContain("later");
    TestBed.type(TENANT + "create configmap restored");
  }
}
