package io.coxswain.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
    "kubectl coxswain inspects, plans and backs up a cluster with TLS and users, names and replaces"
        + " a faulty member, and restores.")
class PluginTest {
  private static final String NAME = "plugged";
  private static final String SPEC =
      """
      replicas: 3
      storage: {size: 1Gi}
      tls: {}
      auth: {users: [{name: app, permissions: [{prefix: hush/}]}]}
      pod: {env: [{name: API_KEY, value: hush}]}
      backup: {storage: {claimName: plugin-backups}}
      """;
  private static final String CLAIM =
      """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: plugin-backups}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """;

  private final KubernetesClient kubernetes = TestBed.connect();
  private final StoreUnderTest store = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, NAME);

  @BeforeEach
  void create() {
    kubernetes.resource(CLAIM).inNamespace(TestBed.NAMESPACE).serverSideApply();
    store.createAgain(SPEC);
    store.awaitSettled(3);
    store.awaitReason("AuthReady", "AuthEnabled");
    store.awaitReason("BackupReady", "BackupCurrent");
  }

  @AfterEach
  void delete() {
    try (kubernetes) {
      store.close();
      TestBed.type("kubectl delete storebackups,storetasks --all");
      // kubectl waits, so the next test does not apply its PVC to one that is terminating.
      TestBed.type("kubectl delete pvc plugin-backups --ignore-not-found");
    }
  }

  /// Through kubectl, which finds the plugin on the PATH.
  static Commands.Answer plugin(String line) {
    List<String> command = new ArrayList<>(List.of("kubectl", "coxswain", "-n", TestBed.NAMESPACE));
    command.addAll(List.of(line.split(" ", -1)));
    return Commands.run(command);
  }

  @Test
  void anOrdinaryDay(@TempDir Path directory) throws IOException {
    assertThat(plugin("status plugged").ok())
        .contains("ROUND TRIP", "Certificates", "BackupCurrent", "Reconciled")
        .doesNotContain("MemberSilent", "NotReachedFromHere", "\033");
    assertThat(plugin("status plug").text()).contains("no StoreCluster plug ", "plugged");

    Instant beforePut = Instant.now();
    plugin("connect plugged --user app -- etcdctl put hush/key hush").ok();
    assertThat(plugin("restore plugged --prefix hush/ --dry-run --time " + beforePut).ok())
        .contains("delete  hush/key");
    assertThat(plugin("connect plugged --user app -- etcdctl put other x").text())
        .contains("permission denied");
    assertThat(plugin("top plugged --seconds 1").ok()).contains("hush/key");
    String leader = Objects.requireNonNull(store.awaitSettled(3).leader()).name();
    String follower = "plugged-1".equals(leader) ? "plugged-2" : "plugged-1";
    assertThat(plugin("move-leader plugged --to " + follower).ok())
        .contains(follower + " is the leader");

    Path file = directory.resolve("new.yaml");
    Files.writeString(
        file,
        StoreUnderTest.manifest(TestBed.NAMESPACE, NAME, "replicas: 5\npod: {labels: {a: b}}"));
    assertThat(plugin("plan --file " + file).ok())
        .containsSubsequence(
            "spec.replicas: 3", "restart", "plugged-0", "add", "plugged-3, plugged-4");
    assertThat(store.resource().get().getSpec().wantedReplicas()).isEqualTo(3);

    assertThat(plugin("backup plugged").ok()).contains("is verified");
    assertThat(plugin("replace plugged plugged-0").text()).contains("data-plugged-0", "--yes");
    assertThat(plugin("restore plugged --time 2001-01-01T00:00:00Z --yes").text())
        .contains("no backup covers");
    theArchiveKeepsSecrets(directory.resolve("support.zip"));
    webSocketsPassTheTunnel(directory.resolve("kubeconfig"), beforePut);
  }

  /// With `tls-server-name` or a proxy, port forwarding and exec go through a tunnel on loopback.
  private static void webSocketsPassTheTunnel(Path kubeconfig, Instant beforePut)
      throws IOException {
    String current = TestBed.kubectl("config", "view", "--minify", "--flatten").ok();
    String renamed =
        current.replace("    server: ", "    tls-server-name: kubernetes\n    server: ");
    assertThat(renamed).isNotEqualTo(current);
    String flag = "--kubeconfig=" + Files.writeString(kubeconfig, renamed);
    assertThat(plugin(flag + " connect plugged --user app -- etcdctl get hush/key").ok())
        .contains("hush/key");
    assertThat(plugin(flag + " restore plugged --prefix hush/ --dry-run --time " + beforePut).ok())
        .contains("delete  hush/key");
  }

  private void theArchiveKeepsSecrets(Path archive) throws IOException {
    assertThat(plugin("diagnose plugged --to " + archive).text()).doesNotContain("Not included");
    Secret root =
        kubernetes.secrets().inNamespace(TestBed.NAMESPACE).withName(NAME + "-root").get();
    String password = new String(Base64.getDecoder().decode(root.getData().get("password")), UTF_8);
    List<String> filled = new ArrayList<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        String content = new String(zip.readAllBytes(), UTF_8);
        assertThat(content).as(entry.getName()).doesNotContain("hush", password, "PRIVATE KEY");
        if (!content.isEmpty()) {
          filled.add(entry.getName());
        }
      }
    }
    assertThat(filled)
        .contains(
            "events.yaml",
            "logs/plugged-2.log",
            "logs/operator.log",
            "members/plugged-0/metrics.txt");
  }

  @Test
  void aBadNight() throws IOException {
    try (Affliction _ = Affliction.of("plugged-2", "pauses")) {
      Await.until(
          "the culprit in the first line",
          StoreUnderTest.PATIENCE,
          () -> plugin("status plugged").ok().lines().findFirst().orElse(""),
          verdict -> verdict.matches("(?s).*LongPauses \\([^)]*plugged-2.*"));
      assertThat(plugin("diagnose plugged").exitCode()).isEqualTo(2);
    }
    plugin("replace plugged plugged-2 --yes").ok();
    store.awaitSettled(3);
    plugin("restart plugged plugged-0").ok();
    store.awaitSettled(3);

    plugin("connect plugged -- etcdctl put kept yes").ok();
    String backup =
        plugin("backup plugged").ok().replaceAll("(?s).*the StoreBackup (\\S+).*", "$1");
    plugin("connect plugged -- etcdctl del kept").ok();
    plugin("restore plugged --yes --backup " + backup).ok();
    assertThat(plugin("connect plugged -- etcdctl get kept").ok()).contains("yes");
    assertThat(plugin("diagnose plugged").text()).contains("Restored");
  }
}
