package io.coxswain.cli.integration;

import static io.coxswain.operator.apiserver.RecordingApiServer.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `coxswain --endpoints` against real members, without Kubernetes.
@ExtendWith(SharedMembers.Resolver.class)
class EndpointCommandsIT {
  private final SharedMembers members;
  private final MemberProcess first;
  private final Cli cli;
  private final Path directory;

  EndpointCommandsIT(SharedMembers members, @TempDir Path directory) {
    this.members = members;
    this.directory = directory;
    this.first = members.member("config-0");
    this.cli = Cli.at(first.address());
  }

  @Test
  void statusFindsAllMembersFromOneEndpoint() throws Exception {
    String leader = members.leader().name();
    JsonNode report = cli.run("status", "-o", "json").json();

    assertThat(report.path("available").asBoolean()).isTrue();
    assertThat(report.path("clusterId").asText()).isEqualTo(members.clusterId());
    assertThat(report.path("members").findValuesAsText("name"))
        .containsExactlyInAnyOrderElementsOf(SharedMembers.PODS)
        .startsWith(leader);
    assertThat(report.path("members").findValuesAsText("role"))
        .containsExactly("leader", "voter", "voter");
    assertThat(report.path("members").findValues("figures")).hasSize(3);
    assertThat(cli.run("status").ok())
        .containsPattern("★ " + leader + " +leader")
        .contains("Timing", "Space");
    assertThat(yaml(cli.run("status", "-o", "yaml").ok()).path("clusterId").asText())
        .isEqualTo(members.clusterId());
  }

  @Test
  void statusWatchRefreshesUntilItsOutputIsClosed() {
    StringWriter screens = new StringWriter();
    PrintWriter closedAfterTwo =
        new PrintWriter(screens, true) {
          @Override
          public boolean checkError() {
            return screens.toString().lines().filter(line -> line.contains("Ctrl-C")).count() >= 2;
          }
        };

    assertThat(cli.run(closedAfterTwo, closedAfterTwo, "status", "--watch")).isZero();
    assertThat(screens.toString().lines().filter(line -> line.contains(members.clusterId())))
        .hasSize(2);
  }

  @Test
  void aKilledMemberIsDiagnosedAndTheOthersStillServeABackup() throws Exception {
    MemberProcess killed = members.follower();
    Cli both = Cli.at(killed.address() + "," + members.leader().address());
    killed.kill();
    try {
      Cli.Result diagnosis = both.run("diagnose");

      assertThat(diagnosis.exitCode()).isEqualTo(2);
      assertThat(diagnosis.out())
          .contains(
              "is available but has problems",
              "MemberSilent (" + killed.name() + ")",
              "Connection refused",
              "Check that its process is running");
      assertThat(both.run("backup", "--to", directory.resolve("snapshot.db").toString()).ok())
          .contains("verified its checksum");
    } finally {
      killed.start();
      members.leader();
    }
  }

  @Test
  void diagnoseWritesASupportArchiveWithoutKeysOrValues() throws IOException {
    first.put("hush-key", "hush-value");
    Path archive = directory.resolve("support.zip");
    Cli.Result result = cli.run("diagnose", "-o", "json", "--to", archive.toString());

    // A busy machine can cause real findings, so the exit code is compared with the report.
    assertThat(result.exitCode()).isEqualTo(yaml(result.out()).get("healthy").asBoolean() ? 0 : 2);
    Map<String, String> files = Cli.unzip(archive);
    assertThat(files)
        .containsKeys("status.txt", "diagnosis.txt", "status.json")
        .containsEntry("missing.txt", "");
    for (String pod : SharedMembers.PODS) {
      assertThat(files.get("members/" + pod + "/describe.json")).contains(pod);
      assertThat(files.get("members/" + pod + "/metrics.txt")).contains("etcd_server_has_leader");
    }
    assertThat(files.values()).noneMatch(text -> text.contains("hush"));
  }

  @Test
  void topShowsTheBusiestPrefixAndTheLargestKey() throws Exception {
    first.put("/big/blobs/one", "x".repeat(100_000));
    members.leader();
    CompletableFuture<Cli.Result> top =
        CompletableFuture.supplyAsync(() -> cli.run("top", "--seconds=1", "-o", "json"));
    while (!top.isDone()) {
      first.put("/app/flags/a", "1");
    }
    JsonNode report = top.join().json();

    assertThat(report.at("/prefixes/0/name").asText()).isEqualTo("/app/flags/");
    assertThat(report.at("/prefixes/0/writes").asDouble()).isPositive();
    assertThat(report.at("/prefixes/0/reads").asDouble()).isZero();
    assertThat(report.at("/clients/0/name").asText()).isEqualTo("127.0.0.1");
    assertThat(report.at("/largestKeys/0/name").asText()).isEqualTo("/big/blobs/one");
    assertThat(report.at("/largestKeys/0/bytes").asLong()).isBetween(100_000L, 101_000L);
    assertThat(report.path("missing")).isEmpty();
  }

  @Test
  void moveLeaderTransfersLeadership() throws Exception {
    String target = members.follower().name();

    assertThat(cli.run("move-leader", "--to", target).ok())
        .isEqualTo("Done: " + target + " is the leader\n");
    assertThat(members.leader().name()).isEqualTo(target);
    assertThat(cli.run("move-leader", "--to", target).ok()).contains(target + " is the leader");

    String printed = cli.run("move-leader").ok();
    assertThat(members.leader().name()).isNotEqualTo(target);
    assertThat(printed).contains(members.leader().name() + " is the leader");
  }

  @Test
  void moveLeaderRejectsAnUnknownMember() throws Exception {
    members.leader();
    assertThat(cli.run("move-leader", "--to", "config-7").error())
        .contains("config-7 is not a member", "config-0", "config-1", "config-2");
  }

  @Test
  void backupSavesASnapshotThatRestores() throws Exception {
    first.put("saved", "yes");
    members.leader();
    Path file = directory.resolve("snapshot.db");

    assertThat(cli.run("backup", "--to", file.toString()).ok()).contains("saved " + file);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(directory).isDirectoryNotContaining("glob:**.part");
    try (ProcessCluster restored = new ProcessCluster(directory, List.of("restored"), List.of())) {
      assertThat(restored.member("restored").restore(file)).isZero();
      restored.start();
      assertThat(restored.member("restored").pairs("saved", "savee")).containsEntry("saved", "yes");
    }
  }

  @Test
  void theWrongSchemeIsExplained() {
    assertThat(Cli.at("https://" + first.address()).run("status").error())
        .contains("the connection was closed", "the right scheme");
    assertThat(Cli.at("http://127.0.0.1:" + members.tlsPort("config-0")).run("status").error())
        .contains("the right scheme");
  }

  @Test
  void tlsNeedsTheCaAndAClientCertificate() throws IOException {
    members.writeCertificateOf("root", directory);
    Cli tls = Cli.at(members.tlsUrl("config-0"));
    assertThat(tls.run("status").error()).contains("unknown CA: add --cacert FILE");
    assertThat(tls.run("status", "--cacert=" + directory.resolve("ca.crt")).error())
        .contains("add --cert FILE and --key FILE");

    // As for etcdctl, an endpoint without a scheme means https if there are certificates.
    Map<String, String> variables =
        Map.of(
            "ETCDCTL_ENDPOINTS", "127.0.0.1:" + members.tlsPort("config-0"),
            "ETCDCTL_CACERT", directory.resolve("ca.crt").toString(),
            "ETCDCTL_CERT", directory.resolve("tls.crt").toString(),
            "ETCDCTL_KEY", directory.resolve("tls.key").toString());
    JsonNode report =
        new Cli("coxswain", List.of(), variables, null).run("status", "-o", "json").json();
    assertThat(report.path("certificates").findValuesAsText("where"))
        .containsExactlyInAnyOrder("your client certificate", "presented by config-0");
  }

  @Test
  void authenticationNeedsTheRootRole() throws Exception {
    members.enableAuthentication("se:cret");
    try {
      String to = "--to=" + directory.resolve("snapshot.db");
      assertThat(cli.run("backup", to).error()).contains("add --user NAME:PASSWORD");
      assertThat(cli.run("backup", to, "--user=root:wrong").error())
          .contains("authentication failed");
      assertThat(cli.run("backup", to, "--user=app:se:cret").error())
          .contains("requires a user with the root role");
      assertThat(directory).isEmptyDirectory();
      assertThat(cli.run("backup", to, "--user=root:se:cret").ok())
          .contains("verified its checksum");
    } finally {
      members.disableAuthentication();
    }
  }
}
