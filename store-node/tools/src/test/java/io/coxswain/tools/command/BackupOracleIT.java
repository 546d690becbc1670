package io.coxswain.tools.command;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.LogGrpc;
import io.coxswain.api.backup.ReadLogRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.RealEtcd;
import io.coxswain.harness.SingleMember;
import io.coxswain.harness.StoreProcess;
import io.coxswain.server.oracle.OneSide;
import io.coxswain.server.oracle.RandomRequests;
import io.coxswain.tools.archive.Times;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The agent as a process, killed in the midst; a real etcd serves the moments that are exported from what it has stored.
@Timeout(600)
class BackupOracleIT {
  @TempDir Path directory;
  private final RandomRequests requests = new RandomRequests(3);

  @Test
  void etcdServesAnyMomentOfThePast() throws Exception {
    RealEtcd.program();
    Files.writeString(directory.resolve("username"), "root");
    Files.writeString(directory.resolve("password"), "pw");
    try (ProcessCluster cluster =
            new ProcessCluster(directory, List.of("a"), List.of("--bcrypt-cost=4"));
        OneSide client = new OneSide(cluster.member("a").clientUrl())) {
      MemberProcess member = cluster.member("a");
      cluster.start();
      client.enableAuth();
      // The first snapshot has to know of it: it refuses puts that are in the log.
      client.ask("Alarm action: ACTIVATE memberID: 1 alarm: NOSPACE");
      try (HelperProcess<AgentReport> agent =
          new HelperProcess<>(
              directory.resolve("agent"),
              AgentReport.getDefaultInstance(),
              backup("run", "--endpoints=" + member.clientUrl(), "--credentials=" + directory))) {
        agent.await(
            report -> report.getProgress().startsWith("verifying") || report.getBackupsCount() > 0);
        agent.restart();
        agent.await(report -> report.getBackupsCount() > 0);
        client.draw(requests, 50);
        client.ask("Alarm action: DEACTIVATE memberID: 1 alarm: NOSPACE");
        client.draw(requests, 300);
        agent.restart();
        client.ask("UserAdd name: 'bob' password: 'pw'");
        String token = client.tokenOf("bob");
        Instant moment = awaitStored(agent);
        List<String> then = client.content();
        client.logIn("ann");
        assertThatThrownBy(() ->
                LogGrpc.newBlockingStub(client.channel).read(ReadLogRequest.getDefaultInstance()))
            .hasMessageContaining("permission denied");
        client.draw(requests, 100);
        client.logIn("root");
        client.draw(requests, 300);
        awaitStored(agent);

        assertThat(agent.await(AgentReport::hasChainVerifiedAt).getProblemsList()).isEmpty();
        assertThat(servedByEtcd("then", "--time=" + moment)).isEqualTo(then);
        assertThat(
                servedByEtcd(
                    "now", "--cluster-id=" + agent.await(AgentReport::getListed).getClusterId()))
            .isEqualTo(client.content());
        assertThat(stored()).contains("bob").doesNotContain(token.substring(0, token.indexOf('.')));
        requireMetricsOfTheAlerts(agent.page("/metrics"));
      }
    }
  }

  private static void requireMetricsOfTheAlerts(String page) throws IOException {
    String rules = Files.readString(Path.of("../../helm/coxswain/monitoring/alerts.yaml"));
    Pattern name = Pattern.compile("coxswain_backup_(\\w+)");
    assertThat(page)
        .contains(name.matcher(rules).results().map(found -> found.group() + " ").toList());
    assertThat(Files.readString(Path.of("../../docs/backup.md")))
        .contains(name.matcher(page).results().map(found -> "`" + found.group(1) + "`").toList());
  }

  private static Instant awaitStored(HelperProcess<AgentReport> agent) throws Exception {
    Instant now = Instant.now();
    agent.await(report -> Times.toInstant(report.getRestorableUntil()).isAfter(now));
    return Instant.now();
  }

  private List<String> backup(String... words) {
    return Stream.of(
            List.of("backup"),
            List.of(words),
            List.of("--storage=" + directory.resolve("storage"), "--scratch=" + directory))
        .flatMap(List::stream)
        .toList();
  }

  private List<String> servedByEtcd(String name, String flag) throws Exception {
    Path home = Files.createDirectories(directory.resolve(name));
    try (StoreProcess export = new StoreProcess("export", home.resolve("log"), backup("export"))) {
      export.start(flag, "--out=" + home.resolve("file"));
      assertThat(export.awaitExit()).as(export.log()).isZero();
    }
    RealEtcd.etcdutl(
        List.of("restore", home.resolve("file").toString(), "--data-dir=" + home.resolve("etcd")));
    try (SingleMember etcd = RealEtcd.start(home);
        OneSide client = new OneSide(etcd.clientUrl())) {
      client.logIn("root");
      return client.content();
    }
  }

  private String stored() throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(directory.resolve("storage"))) {
      for (Path file : files.filter(one -> one.toString().endsWith(".gz")).toList()) {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
          all.append(new String(in.readAllBytes(), US_ASCII));
        }
      }
    }
    return all.toString();
  }
}
