package io.coxswain.cli.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.ReadCoordinationRequest;
import io.coxswain.api.admin.UpdateCoordinationRequest;
import io.coxswain.api.site.Coordination;
import io.coxswain.api.site.Turn;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.Poller;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.operator.apiserver.RecordingApiServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real members in three sites. The StoreCluster is the tie-breaker's, and only its pod can be reached.
class SiteStatusIT {
  @AutoClose private final RecordingApiServer api = new RecordingApiServer();
  @AutoClose private final ProcessCluster cluster;
  private final Path directory;
  private final MemberProcess east;
  private final Cli cli;

  SiteStatusIT(@TempDir Path directory) throws IOException {
    this.directory = directory;
    cluster = new ProcessCluster(directory, List.of("east-0", "north-0", "west-0"), List.of());
    cluster
        .members()
        .forEach(member -> member.addFlag("--site=" + member.name().replace("-0", "")));
    cluster.member("north-0").addFlag("--site-role=tie-breaker");
    east = cluster.member("east-0");
    cli = Cli.plugin(api.kubeconfig(directory, "shop"));
    api.forward("north-0", cluster.member("north-0").clientPort());
    api.apply(
        """
        apiVersion: coxswain.dev/v1alpha1
        kind: StoreCluster
        metadata: {name: north, namespace: shop, generation: 1}
        spec: {replicas: 1, storage: {size: 1Gi}, site: {name: north, role: TieBreaker}}
        status:
          observedGeneration: 1
          members: [{name: north-0}]
          sites: {owner: west, members: [{name: east-0, site: east}], expectedWriteMillis: {east: 40}}
          conditions: [{type: SitesHealthy, status: "True", reason: SitesConnected}]
        """);
    api.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: north-0, namespace: shop, labels: {coxswain.dev/cluster: north}}
        spec: {nodeName: node-0}
        status: {phase: Running, containerStatuses: [{name: store, state: {running: {}}}]}
        """);
  }

  @Test
  void membersOfOtherSitesAreSilentOnlyWhenTheyAreDown() throws Exception {
    cluster.start();
    awaitStatus("north +tie-breaker +north-0 +\\S+ +- +\\S+ ms +· +\\S+ ms");
    awaitStatus("east +full +east-0 +\\S+ +\\S+ ms +·");
    setTurn(0, Turn.State.OPEN);
    assertThat(awaitStatus("Turn +west: a restart"))
        .contains("Owner         east", "the quorum survives the loss of any one site")
        .containsPattern("★ (east|west)-0")
        .doesNotContain("MemberSilent", "UNAVAILABLE");
    assertThat(Cli.at(east.address()).run("status").ok())
        .contains("tie-breaker")
        .doesNotContain("MemberSilent");
    assertThat(cli.run("timing").ok()).contains("heartbeat");
    cli.run("limits").ok();
    cli.run("top", "--seconds=1").ok();
    cli.run("backup", "--to=" + directory.resolve("snapshot")).ok();
    assertThat(cli.run("connect", "north", "--", "true").err()).contains("is a tie-breaker");

    cluster.member("west-0").stop();
    awaitStatus("Warning +MemberSilent \\(west-0\\)");
    setTurn(1, Turn.State.ENDED);
    assertThat(awaitStatus("has problems: MemberSilent \\(west-0\\)"))
        .contains("no member here is connected to it")
        .doesNotContain("kubectl describe pod", "MemberSilent (east-0)");
  }

  @Test
  void withoutAResponseTheSitesComeFromTheStatus() {
    api.fail("pods/portforward", 403);

    assertThat(cli.run("status").ok())
        .containsPattern("east +east-0 +\\? +40 ms")
        .contains("Owner         west")
        .doesNotContain("MemberSilent (east-0)");
  }

  private String awaitStatus(String regex) throws InterruptedException {
    return new Poller(cluster.members(), Poller.DEFAULT_TIMEOUT, Duration.ofSeconds(1))
        .await(
            regex,
            () -> {
              String screen = cli.run("status").ok();
              return Pattern.compile(regex).matcher(screen).find()
                  ? new Poller.Seen.Found<>(screen)
                  : new Poller.Seen.NotYet<>(screen);
            });
  }

  private void setTurn(long version, Turn.State state) throws InterruptedException {
    Coordination content =
        Coordination.newBuilder()
            .setClusterId(east.status().getHeader().getClusterId())
            .setOwner("east")
            .setTurn(Turn.newBuilder().setSite("west").setState(state).setPurpose("a restart"))
            .build();
    UpdateCoordinationRequest update =
        UpdateCoordinationRequest.newBuilder()
            .setExpectedVersion(version)
            .setContent(content.toByteString())
            .build();
    // An update that fails during an election may have been applied.
    east.await(
        "to store the turn",
        () ->
            east.admin()
                        .readCoordination(ReadCoordinationRequest.getDefaultInstance())
                        .getRecord()
                        .getVersion()
                    > version
                || east.admin().updateCoordination(update).getVersion() > version);
  }
}
