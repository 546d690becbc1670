package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.history.RegisterHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the code blocks of `docs/standby.md`, without retries. The east is destroyed before it can
/// be fenced; [StandbyTest] covers a primary that returns.
@EndToEnd(
    "A pair in two Kubernetes clusters switches over, loses a site, and fails back after its"
        + " rebuild.")
class DisasterDrillTest {
  private static final String PAGE = "docs/standby.md";
  private static final String SET_UP = "## Set up a standby";
  private static final String RENEW = "### Renew the copied certificates";
  private static final String FAIL_BACK = "## Fail back";
  private static final int WRITES = 100;

  private final SecondKubernetes eastKubernetes = SecondKubernetes.unused();

  /// Clients run only around the promotions, to save CPU, but share one history.
  private final RegisterHistory history = new RegisterHistory();

  private final Path directory;

  DisasterDrillTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @BeforeEach
  @AfterEach
  void deleteNamespace() {
    TestBed.kubectl("delete", "namespace", DrillSite.NAMESPACE, "--ignore-not-found").ok();
  }

  @Test
  void aPairSurvivesTheLossOfASite() throws IOException {
    try (eastKubernetes;
        DrillSite west =
            DrillSite.prepare("west", TestBed.connect(), TestBed.kubeconfig(), directory);
        S3Server _ = new S3Server(west.kubernetes(), directory)) {
      try (DrillSite east = startEast()) {
        setUpPair(east, west);
        renewCertificates(east, west);
        switchOver(east, west);
        switchOver(west, east);
      }
      eastKubernetes.close();
      forcePromotion(west);
      try (DrillSite east = startEast()) {
        rebuildFromGit(east);
        failBack(east, west);
      }
    }
  }

  private DrillSite startEast() throws IOException {
    return DrillSite.prepare(
        "east", eastKubernetes.start(), eastKubernetes.kubeconfig(), directory);
  }

  private void setUpPair(DrillSite east, DrillSite west) throws IOException {
    String spec =
        """
        replicas: 1
        storage: {size: 1Gi}
        tls: {hosts: [%s]}
        auth: {users: [{name: replicator, root: true}, {name: app, permissions: [{prefix: load/}]}]}
        backup: {storage: %s}
        %s
        """
            .formatted(east.host(), east.backupStorageOf(east), StoreUnderTest.LOW_CPU_POD);
    applyInEast(StoreUnderTest.manifest(DrillSite.NAMESPACE, "config", spec));
    east.store().awaitReason("AuthReady", "AuthEnabled");
    east.store().awaitReason("BackupReady", "BackupCurrent");
    writeAndCheckHistory(east);

    run(withAddresses(commands(SET_UP, "add-standby"), east, west));
    Path printed = directory.resolve("west.yaml");
    Files.writeString(
        printed,
        Files.readString(printed)
            .replace(
                "  standby:\n",
                """
                  %s
                  backup: {storage: %s}
                  standby:
                    remoteBackups: %s
                """
                    .formatted(
                        StoreUnderTest.LOW_CPU_POD,
                        west.backupStorageOf(west),
                        west.backupStorageOf(east))));
    run(commands(SET_UP, "apply -f west.yaml"));
    run(commands(SET_UP, "standby-credentials"));
    List<String> members = east.store().podUids();
    applyInEast(
        eastManifest()
            + withAddresses(Runbook.codeBlocks(PAGE, SET_UP, "yaml").getFirst(), east, west));
    awaitTakeoverReady(east, west);
    assertThat(east.store().podUids()).isEqualTo(members);
  }

  private void renewCertificates(DrillSite east, DrillSite west) {
    List<String> eastPods = east.podUids();
    List<String> westPods = west.podUids();
    ClientCertificate forEast = reissueReplicatorCertificate(east);
    ClientCertificate forWest = reissueReplicatorCertificate(west);

    run(commands(RENEW, "standby-credentials"));

    assertThat(forEast.files()).containsAllEntriesOf(west.certificateIn("east").files());
    assertThat(forWest.files()).containsAllEntriesOf(east.certificateIn("west").files());
    writeAndCheckHistory(east);
    awaitSameKeys(east, west);
    assertThat(east.podUids()).isEqualTo(eastPods);
    assertThat(west.podUids()).isEqualTo(westPods);
  }

  /// Deleting the Secret takes the place of 80 days of waiting.
  private ClientCertificate reissueReplicatorCertificate(DrillSite site) {
    run(
        """
        kubectl --context %1$s delete secret config-user-replicator
        kubectl --context %1$s annotate stc config coxswain.dev/look=now
        kubectl --context %1$s wait --for=create --timeout=5m secret/config-user-replicator
        """
            .formatted(site.context()));
    return site.certificateIn("config-user-replicator");
  }

  private void switchOver(DrillSite from, DrillSite to) {
    try (Load load =
        Load.start(
            history,
            1,
            () -> List.of(from.endpoint(), to.endpoint()),
            endpoint -> (endpoint.equals(from.endpoint()) ? from : to).connectAsApp())) {
      load.awaitMoreWrites(WRITES);
      run(commands("## Planned switchover", "promote").replace("west", to.context()) + " --yes");
      load.awaitMoreWrites(WRITES);
    }
    awaitTakeoverReady(to, from);
    revokeRootPassword(from, to);
    awaitSameKeys(to, from);
  }

  /// The primary's operator does this itself once its own root password is a day old.
  private void revokeRootPassword(DrillSite standby, DrillSite primary) {
    run(
        """
        login=$(kubectl --context %s get secret config-root -o go-template='{{.data.username | base64decode}}')
        kubectl coxswain connect config --context %s -- etcdctl user delete "$login" --command-timeout=60s
        """
            .formatted(standby.context(), primary.context()));
  }

  /// The standby had all writes when the east was destroyed, so the history must have no loss.
  private void forcePromotion(DrillSite west) {
    run(commands("## Forced promotion", "--force") + " --yes");
    writeAndCheckHistory(west);
    west.store().awaitReason("ReplicationHealthy", "PrimaryNotFenced");
  }

  /// Applies the old manifest twice: against all advice without the west's credentials, and then with them.
  private void rebuildFromGit(DrillSite east) throws IOException {
    applyInEast(eastManifest());
    east.store().awaitReason("Ready", "EarlierBackupsFound");
    east.store().startAnyway();
    east.store().awaitReason("ReplicationHealthy", "BootstrapUnchecked");
    east.store().awaitReason("AuthReady", "AuthEnabled");
    run(commands("## A rebuilt site", "standby-credentials"));
    east.store().awaitReason("ReplicationHealthy", "TwoPrimaries");
    run("kubectl coxswain fence config --context east --yes");
    east.store().awaitReason("Stalled", "Fenced");
    run(commands(FAIL_BACK, "delete"));

    applyInEast(eastManifest());
    east.store().startAnyway();
    east.store().awaitReason("ReplicationHealthy", "RemoteHasData");
    assertThat(east.store().volumes()).isEmpty();
  }

  private void failBack(DrillSite east, DrillSite west) throws IOException {
    run(commands(FAIL_BACK, "delete"));
    applyInEast(eastManifest().replace("initialRole: Primary", "initialRole: Standby"));
    run("kubectl --context east wait --for=condition=Ready --timeout=10m stc/config");
    run(commands(RENEW, "standby-credentials"));
    awaitTakeoverReady(west, east);
    switchOver(west, east);
    writeAndCheckHistory(east);
    for (DrillSite site : List.of(east, west)) {
      run("kubectl coxswain backup config --context " + site.context());
    }
  }

  private void awaitTakeoverReady(DrillSite primary, DrillSite standby) {
    StoreUnderTest.awaitPair(primary.store(), standby.store());
    run(commands(SET_UP, "TakeoverReady"));
    primary.store().awaitReason("AuthReady", "AuthEnabled");
    primary.store().awaitReason("BackupReady", "BackupCurrent");
    standby.store().awaitReason("BackupReady", "BackupCurrent");
  }

  private void writeAndCheckHistory(DrillSite primary) {
    try (Load load =
        Load.start(history, 1, () -> List.of(primary.endpoint()), _ -> primary.connectAsApp())) {
      load.awaitMoreWrites(WRITES);
      assertThat(load.stop().violations()).isEmpty();
    }
  }

  private void awaitSameKeys(DrillSite primary, DrillSite standby) {
    String written = readKeys(primary);
    assertThat(written).contains("load/");
    Await.until(
        "the primary's keys in the standby",
        StoreUnderTest.PATIENCE,
        () -> readKeys(standby),
        written::equals);
  }

  private String readKeys(DrillSite site) {
    return run(
        "kubectl coxswain connect config --context %s -- etcdctl get load/ --prefix --consistency=s --command-timeout=60s 2>errors || { cat errors; false; }"
            .formatted(site.context()));
  }

  /// The east's last applied manifest, which is all that Git has.
  private String eastManifest() throws IOException {
    return Files.readString(directory.resolve("east.yaml"));
  }

  private void applyInEast(String manifest) throws IOException {
    Files.writeString(directory.resolve("east.yaml"), manifest);
    run("kubectl --context east apply -f east.yaml");
  }

  /// The page's first shell block below `heading` that contains `text`.
  private static String commands(String heading, String text) {
    return Runbook.codeBlocks(PAGE, heading, "sh").stream()
        .filter(block -> block.contains(text))
        .findFirst()
        .orElseThrow(
            () -> new AssertionError("'%s' has no command with '%s'".formatted(heading, text)))
        .strip();
  }

  private static String withAddresses(String example, DrillSite east, DrillSite west) {
    return example
        .replace("config.east.example.com:2379", east.endpoint())
        .replace("config.west.example.com:2379", west.endpoint());
  }

  private String run(String script) {
    Reporter.say("$ %s", script.strip());
    String kubeconfigs =
        "KUBECONFIG=%1$s/east.kubeconfig:%1$s/west.kubeconfig".formatted(directory);
    return Commands.run(
            "env", "--chdir=" + directory, kubeconfigs, "bash", "-eo", "pipefail", "-c", script)
        .ok();
  }
}
