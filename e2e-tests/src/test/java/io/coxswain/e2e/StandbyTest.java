package io.coxswain.e2e;

import static io.coxswain.e2e.PluginTest.plugin;
import static io.coxswain.e2e.StoreUnderTest.awaitPair;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The procedures of `docs/standby.md`. Both sites are in one namespace.
@EndToEnd(
    "A standby with TLS and users catches up from backups, switches over and back under load, is"
        + " promoted by force, and fences its primary.")
class StandbyTest {
  private static final String SPEC =
      """
      replicas: %d
      storage: {size: 1Gi}
      tls: {}
      auth: {users: [{name: replicator, root: true}]}
      standby:
        initialRole: %s
        remoteEndpoints: ["https://%3$s-client.%4$s.svc:2379"]
        credentialsSecretName: %3$s
      """;

  /// Members release their Raft log after 10,000 entries, except the last 5000.
  private static final int WRITES_TO_RELEASE_THE_LOG = 11_000;

  private final KubernetesClient kubernetes = TestBed.connect();
  private final StoreUnderTest east = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, "east");
  private final StoreUnderTest west = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, "west");

  @AfterEach
  void delete() {
    try (kubernetes;
        east;
        west) {
      TestBed.type(
          "kubectl delete storetasks,storebackups --all && kubectl delete secret east west s3"
              + " backup-key --ignore-not-found");
    }
  }

  @Test
  void aPairSwitchesOverAndBackAndThenFailsOver(@TempDir Path directory) throws IOException {
    east.createAgain(SPEC.formatted(1, "Primary", "west", TestBed.NAMESPACE));
    east.awaitReason("Ready", "RemoteNotChecked");
    east.startAnyway();
    east.awaitReason("AuthReady", "AuthEnabled");
    east.awaitReason("ReplicationHealthy", "BootstrapUnchecked");
    put("east", east, "before");
    copyCredentials("east");
    west.createAgain(SPEC.formatted(3, "Standby", "east", TestBed.NAMESPACE));
    copyCredentials("west");
    west.awaitSettled(3);
    awaitPair(east, west);
    west.awaitReason("TakeoverReady", "TakeoverPossible");
    TestBed.type("kubectl coxswain promote east --dry-run");
    assertThat(plugin("fence east --yes").text()).contains("can be fenced only while");
    assertThat(plugin("status west").text()).contains("standby, at most");
    assertThatThrownBy(() -> put("west", west, "early")).hasMessageContaining("is a standby");

    try (S3Server s3 = new S3Server(kubernetes, directory)) {
      catchUpFromBackups(s3);
      switchOverAndBack();
      failOver();
      failBack();
    }
  }

  /// The command of `docs/standby.md`.
  private static void copyCredentials(String site) {
    TestBed.type(
        "kubectl coxswain standby-credentials %1$s --secret %1$s | kubectl apply -f -"
            .formatted(site));
  }

  private void catchUpFromBackups(S3Server s3) {
    Runbook.commands("docs/backup.md", "## Back up").stream()
        .filter(command -> command.startsWith("kubectl create secret"))
        .forEach(TestBed::type);
    String storage =
        """
        {"s3": {"bucket": "backups", "endpoint": "%s", "credentialsSecretName": "s3"}, "encryptionSecretName": "backup-key"}
        """
            .formatted(s3.url());
    east.patch("{\"spec\":{\"backup\":{\"storage\":%s}}}".formatted(storage));
    east.awaitReason("BackupReady", "BackupCurrent");
    disconnectWest();
    try (Load load = Load.start(8, east::endpoints, client("east")::connect)) {
      load.awaitMoreWrites(WRITES_TO_RELEASE_THE_LOG);
    }
    reconnectWest();
    west.await(
        "the advice to set remoteBackups",
        status ->
            StoreUnderTest.condition(status, "ReplicationHealthy")
                .filter(found -> found.message().contains("spec.standby.remoteBackups"))
                .isPresent());

    west.patch("{\"spec\":{\"standby\":{\"remoteBackups\":%s}}}".formatted(storage));

    awaitPair(east, west);
    String read =
        "kubectl coxswain connect %s --user replicator -- etcdctl get load/ --prefix"
            + " --consistency=s 2>/dev/null";
    String written = TestBed.type(read.formatted("east"));
    assertThat(written).contains("load/");
    TestBed.type(read.formatted("west"), answer -> answer.text().equals(written));
  }

  private void switchOverAndBack() {
    List<String> inEast = east.endpoints();
    List<String> all = Stream.concat(inEast.stream(), west.endpoints().stream()).toList();
    ClientCertificate forEast = client("east");
    ClientCertificate forWest = client("west");
    try (Load load =
        Load.start(
            1,
            () -> all,
            member -> (inEast.contains(member) ? forEast : forWest).connect(member))) {
      load.awaitMoreWrites(100);
      assertThat(plugin("promote west --yes").ok()).contains("This cluster is the primary.");
      load.awaitMoreWrites(100);
      awaitPair(west, east);
      assertThat(plugin("promote east --yes").ok()).contains("This cluster is the primary.");
      load.awaitMoreWrites(100);
      assertThat(load.stop().violations()).isEmpty();
    }
    awaitPair(east, west);
  }

  private void failOver() {
    disconnectWest();
    put("east", east, "lost");
    assertThat(plugin("promote west --yes").text()).contains("Nothing was changed");
    assertThat(plugin("promote west --yes --force").ok())
        .contains("the other cluster is not fenced");
    put("west", west, "after");
    west.awaitReason("ReplicationHealthy", "PrimaryNotFenced");

    reconnectWest();
    east.awaitReason("Stalled", "Fenced");
    west.awaitReason("ReplicationHealthy", "StandbyNotFollowing");
    assertThat(plugin("promote east --yes --force").text()).contains("--unfence");
    assertThatThrownBy(() -> put("east", east, "late")).hasMessageContaining("is fenced");
    TestBed.type(
        "kubectl get events",
        answer ->
            answer.text().contains("ClusterPromoted") && answer.text().contains("ClusterFenced"));
    assertThat(plugin("lost-writes west").ok()).contains(" put lost");
  }

  private void failBack() {
    east.removeLeftovers();
    east.createAgain(SPEC.formatted(1, "Standby", "west", TestBed.NAMESPACE));
    copyCredentials("east");
    awaitPair(west, east);
    assertThat(plugin("promote east --yes").ok()).contains("This cluster is the primary.");
    assertThat(plugin("connect east -- etcdctl get a z --keys-only").ok().lines())
        .contains("before", "after")
        .doesNotContain("lost");
  }

  /// An address at which nobody listens cuts the standby off from its primary.
  private void disconnectWest() {
    pointWestAt("localhost:1");
    west.awaitReason("ReplicationHealthy", "ReplicationFailing");
  }

  private void reconnectWest() {
    pointWestAt("east-client.%s.svc:2379".formatted(TestBed.NAMESPACE));
  }

  private void pointWestAt(String address) {
    west.patch(
        "{\"spec\":{\"standby\":{\"remoteEndpoints\":[\"https://%s\"]}}}".formatted(address));
  }

  private ClientCertificate client(String name) {
    return ClientCertificate.of(kubernetes, TestBed.NAMESPACE, name, name + "-user-replicator");
  }

  private void put(String name, StoreUnderTest store, String key) {
    client(name).put(store.endpoints().getFirst(), key);
  }
}
