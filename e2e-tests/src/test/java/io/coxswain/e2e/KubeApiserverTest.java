package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

@Story(
    value =
        "A kube-apiserver keeps its objects in a StoreCluster, as a user with a certificate, also"
            + " when the leader is killed, and starts on a cluster that was restored from a"
            + " volume.",
    seconds = 200)
class KubeApiserverTest {
  private static final String NAME = "registry";
  private static final String IMAGE = "docker.io/coxswain/kube-apiserver:1";
  private static final String SPEC =
      """
      storage: {size: 1Gi}
      tls: {}
      auth: {users: [{name: kube, root: true}]}
      networkPolicy: {}
      backup: {storage: {claimName: backups}}
      """;

  /// Its own flags for certificates, and nothing that is about us.
  private static final String API_SERVER =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: %s}
      spec:
        automountServiceAccountToken: false
        securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
        containers:
          - name: kube-apiserver
            image: %s
            imagePullPolicy: Never
            args:
              - --etcd-servers=https://%s-client:2379
              - --etcd-cafile=/tls/ca.crt
              - --etcd-certfile=/tls/tls.crt
              - --etcd-keyfile=/tls/tls.key
              - --etcd-compaction-interval=10s
              - --secure-port=6443
              - --cert-dir=/tmp
              - --service-account-issuer=https://kubernetes.default.svc
              - --service-account-key-file=/tls/tls.crt
              - --service-account-signing-key-file=/tls/tls.key
              - --token-auth-file=/tokens/tokens.csv
              - --authorization-mode=AlwaysAllow
            securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            volumeMounts: [{name: tls, mountPath: /tls}, {name: tokens, mountPath: /tokens}, {name: tmp, mountPath: /tmp}]
        volumes:
          - name: tls
            secret: {secretName: %s-user-kube}
          - name: tmp
            emptyDir: {}
          - name: tokens
            configMap: {name: kube-apiserver-tokens}
      """
          .formatted(TestBed.NAMESPACE, IMAGE, NAME, NAME);

  private static final String TOKENS =
      """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: kube-apiserver-tokens, namespace: %s}
      data: {tokens.csv: "letmein,ann,1"}
      """
          .formatted(TestBed.NAMESPACE);

  @Test
  void keepsItsObjectsHere() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store = StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, NAME, SPEC)) {
      ProgramImage.load(IMAGE, TestBed.program("kube-apiserver"));
      kubernetes.resource(TOKENS).serverSideApply();
      TestBed.type(
          "echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups}, spec:"
              + " {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | sed '1i"
              + " ---' | kubectl apply -f -");
      // It waits for its Secret, as any pod does.
      kubernetes.resource(API_SERVER).create();
      PodResource pod = kubernetes.pods().inNamespace(TestBed.NAMESPACE).withName("kube-apiserver");
      try {
        StoreClusterStatus status = store.awaitSettled(3);
        Await.until(
            "an API server that is ready",
            StoreUnderTest.PATIENCE,
            () -> ask(pod, "get", "--raw=/readyz").text(),
            answer -> answer.equals("ok"));
        ask(pod, "create", "configmap", "before", "--from-literal=a=1").ok();
        store.crash(Objects.requireNonNull(Objects.requireNonNull(status.leader()).name()));
        Await.until(
            "another object after the leader's end",
            StoreUnderTest.PATIENCE,
            () -> ask(pod, "create", "configmap", "after", "--from-literal=a=2").exitCode(),
            exit -> exit == 0);
        assertThat(ask(pod, "get", "configmaps", "--output=name").ok())
            .contains("configmap/before", "configmap/after");
        assertThat(
                new EtcdctlPod(kubernetes, NAME)
                    .with(NAME + "-root")
                    .run("get", "/registry/configmaps/default/", "--prefix", "--keys-only"))
            .contains("/registry/configmaps/default/before");
        assertThat(pod.getLog()).doesNotContain("permission denied");
        startsOnARestoredCluster(kubernetes, store, pod);
      } finally {
        TestBed.type("kubectl delete pvc backups --wait=false");
        pod.withGracePeriod(0).delete();
        Await.until("the end of its pod", StoreUnderTest.PATIENCE, pod::get, gone -> gone == null);
      }
    }
  }

  private static void startsOnARestoredCluster(
      KubernetesClient kubernetes, StoreUnderTest store, PodResource pod) {
    EtcdctlPod root = new EtcdctlPod(kubernetes, NAME).with(NAME + "-root");
    root.run("user", "add", "byhand:secret");
    root.run("user", "grant-role", "byhand", "root");
    TestBed.type(
        "kubectl delete storebackups --all && printf 'apiVersion: coxswain.dev/v1alpha1\\nkind:"
            + " StoreBackup\\nmetadata: {name: now}\\nspec: {cluster: registry}' | kubectl create"
            + " -f -");
    TestBed.type("kubectl wait storebackup/now --for=jsonpath='{.status.phase}'=Verified");
    ask(pod, "create", "configmap", "later").ok();
    TestBed.type("kubectl delete pod kube-apiserver --grace-period=1");
    store.removeLeftovers();

    store.createAgain(SPEC + "restore: {from: {backup: now}}");
    store.awaitSettled(3);
    assertThat(store.awaitReason("AuthReady", "AuthEnabled"))
        .contains("locked, without any role: byhand");
    assertThatThrownBy(
            () -> root.with(NAME + "-client-tls").run("--user=byhand:secret", "get", "a"))
        .hasMessageContaining("permission denied");
    kubernetes.resource(API_SERVER).create();
    assertThat(
            Await.until(
                "its objects",
                StoreUnderTest.PATIENCE,
                () -> ask(pod, "get", "configmaps", "--output=name").text(),
                names -> names.contains("configmap/after")))
        .doesNotContain("later");
    ask(pod, "create", "configmap", "restored").ok();
  }

  private static Commands.Answer ask(PodResource apiServer, String... arguments) {
    Pod pod = apiServer.get();
    String address = pod.getStatus().getPodIP();
    if (address == null) {
      return Commands.run("false");
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                "kubectl",
                "--kubeconfig=/dev/null",
                "--server=https://%s:6443"
                    .formatted(address.contains(":") ? "[" + address + "]" : address),
                "--insecure-skip-tls-verify",
                "--token=letmein",
                "--request-timeout=20s"));
    command.addAll(List.of(arguments));
    return Commands.run(command);
  }
}
