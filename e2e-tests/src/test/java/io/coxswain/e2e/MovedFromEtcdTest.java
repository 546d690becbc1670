package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.TxnRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd("100,000 keys migrate from a running etcd by both methods, and back.")
class MovedFromEtcdTest {
  private static final String PAGE = "docs/migrate-from-etcd.md";
  private static final String IMAGE = "localhost/etcd:local";
  private static final String BACK = "http://127.0.0.1:18379";
  private static final int KEYS = 100_000;
  private static final int KEYS_AT_ONCE = 100;
  private static final String ETCD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd, namespace: %s}
      spec:
        securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
        containers:
          - name: etcd
            image: %s
            imagePullPolicy: Never
            env: [{name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
            args:
              - --data-dir=/data/etcd
              - --listen-client-urls=http://0.0.0.0:2379
              - --advertise-client-urls=http://$(IP):2379
              - --listen-peer-urls=http://0.0.0.0:2380
              - --initial-advertise-peer-urls=http://$(IP):2380
              - --initial-cluster=default=http://$(IP):2380
            readinessProbe: {httpGet: {path: /health, port: 2379}, periodSeconds: 1}
            securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            volumeMounts: [{name: data, mountPath: /data}]
        volumes: [{name: data, emptyDir: {}}]
      """
          .formatted(TestBed.NAMESPACE, IMAGE);

  @TempDir Path directory;

  @Test
  void byCopy() throws IOException {
    move("import:");
  }

  @Test
  void asALearner() throws IOException {
    move("import:\n    learner: {}");
  }

  private void move(String how) throws IOException {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, "config")) {
      String etcd = startEtcd(kubernetes, store);
      AtomicReference<List<String>> endpoints = new AtomicReference<>(List.of(etcd));
      try (Load load = Load.start(1, () -> Objects.requireNonNull(endpoints.get()))) {
        assertThat(
                Runbook.follow(
                    PAGE, "### Follow", Map.of("etcd-0.etcd:2379", etcd, "import:", how)))
            .contains("Following");
        assertThat(store.etcdctl("put", "early", "1").text()).contains("not capable");
        assertThat(store.etcdctl("get", "early").text()).contains("this cluster is importing");
        assertThat(
                TestBed.kubectl(
                        "-n",
                        TestBed.NAMESPACE,
                        "patch",
                        "stc",
                        "config",
                        "--type=merge",
                        "-p",
                        "{\"spec\":{\"import\":null}}")
                    .text())
            .contains("removed only after the switchover");
        String told = Runbook.follow(PAGE, "### Switch", Map.of());
        System.out.println(told);
        assertThat(told).contains("Succeeded");
        assertThat(etcdctl(etcd, "put", "late", "1").text()).contains("corrupt cluster");
        assertThat(etcdctl(etcd, "member", "list").ok()).hasLineCount(1);
        TestBed.type("kubectl delete pod etcd --grace-period=1");
        endpoints.set(store.endpoints());
        load.awaitMoreWrites(200);
        assertThat(load.stop().violations()).isEmpty();
      }
      store.patch("{\"spec\":{\"import\":null}}");
      store.awaitSettled(3);
      TestBed.type("! kubectl get deployments,pvc,services -o name | grep config-import");
      moveBack(store.endpoints().getFirst());
    } finally {
      TestBed.type("kubectl delete pod/etcd stt/switch --ignore-not-found");
    }
  }

  private static String startEtcd(KubernetesClient kubernetes, StoreUnderTest store)
      throws IOException {
    TestBed.loadProgram("etcd");
    kubernetes.resource(ETCD).create();
    TestBed.type("kubectl wait pod/etcd --for=condition=Ready");
    String address = store.pod("etcd").getStatus().getPodIP() + ":2379";
    ManagedChannel channel = NettyChannelBuilder.forTarget(address).usePlaintext().build();
    try {
      for (int first = 0; first < KEYS; first += KEYS_AT_ONCE) {
        TxnRequest.Builder puts = TxnRequest.newBuilder();
        for (int key = first; key < first + KEYS_AT_ONCE; key++) {
          puts.addSuccessBuilder()
              .getRequestPutBuilder()
              .setKey(ByteString.copyFromUtf8("app/" + key))
              .setValue(ByteString.copyFrom(new byte[256]));
        }
        var _ = KVGrpc.newBlockingStub(channel).txn(puts.build());
      }
    } finally {
      channel.shutdownNow();
    }
    return address;
  }

  private void moveBack(String member) throws IOException {
    String file = directory.resolve("back.db").toString();
    String data = "--data-dir=" + directory.resolve("etcd");
    etcdctl(member, "snapshot", "save", file).ok();
    Commands.run(program("etcdutl"), "snapshot", "restore", file, data).ok();
    Process etcd =
        new ProcessBuilder(
                program("etcd"),
                data,
                "--listen-client-urls=" + BACK,
                "--advertise-client-urls=" + BACK,
                "--listen-peer-urls=http://127.0.0.1:18380")
            .redirectError(directory.resolve("etcd.log").toFile())
            .start();
    try {
      Await.until(
          "all keys in etcd",
          StoreUnderTest.PATIENCE,
          () -> etcdctl(BACK, "get", "--prefix", "app/", "--count-only", "-w", "fields").text(),
          text -> text.contains("\"Count\" : " + KEYS));
      assertThat(etcdctl(BACK, "endpoint", "hashkv").ok().replace(BACK, member))
          .isEqualTo(etcdctl(member, "endpoint", "hashkv").ok());
    } finally {
      etcd.destroyForcibly().onExit().join();
    }
  }

  private static String program(String name) throws IOException {
    return Path.of(TestBed.etcdctl()).toRealPath().resolveSibling(name).toString();
  }

  private static Commands.Answer etcdctl(String endpoint, String... arguments) {
    return Commands.run(
        Stream.concat(Stream.of(TestBed.etcdctl(), "--endpoints=" + endpoint), Stream.of(arguments))
            .toList());
  }
}
