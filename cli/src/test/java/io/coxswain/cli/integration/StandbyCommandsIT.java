package io.coxswain.cli.integration;

import static io.coxswain.operator.apiserver.RecordingApiServer.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(SharedMembers.Resolver.class)
class StandbyCommandsIT {
  private static final String ADD =
      "add-standby --secret=east --primary-url=https://east:2379 --standby-url=https://west:2379";

  private final Cli cli;
  @AutoClose private final MockStoreCluster cluster;

  StandbyCommandsIT(SharedMembers members, @TempDir Path directory) throws IOException {
    cluster = new MockStoreCluster(members);
    cli = Cli.plugin(cluster.api.kubeconfig(directory, "shop"));
  }

  private Cli.Result run(String command) {
    return cli.run(command.split(" ", -1));
  }

  private void pair(String role) {
    cluster.update("spec: {standby: {remoteEndpoints: ['https://w'], credentialsSecretName: w}}");
    cluster.update("status: {clusterId: abc, standby: {role: %s}}".formatted(role));
    cluster.api.reportStatuses("phase: Succeeded\nmessage: finished");
  }

  @Test
  void aStandbyGetsThePrimarysUsersAndARootCertificate() {
    assertThat(run(ADD).error()).contains("needs spec.tls");
    assertThat(run(ADD.replace("https", "http")).error()).contains("--primary-url must");
    cluster.update("spec: {tls: {}, auth: {users: [{name: replicator, root: true}, {name: app}]}}");
    cluster.secret("config-user-replicator", Map.of("ca.crt", "a", "tls.crt", "b", "tls.key", "c"));
    assertThat(run(ADD + " --root-user=app").error()).contains("no user app with root access");

    String secret = run("standby-credentials config --secret east").ok();
    assertThat(yaml(secret).at("/metadata/name").asText()).isEqualTo("east");
    assertThat(yaml(secret).at("/data/tls.key").asText()).isEqualTo("Yw==");
    String both = run(ADD).ok();
    assertThat(both).startsWith(secret);
    JsonNode spec = yaml(both.substring(secret.length())).path("spec");
    assertThat(
            Stream.of(
                    "/auth/users/1/name",
                    "/tls/hosts/0",
                    "/standby/remoteEndpoints/0",
                    "/standby/credentialsSecretName")
                .map(path -> spec.at(path).asText()))
        .containsExactly("app", "west", "https://east:2379", "east");
    assertThat(cluster.api.writes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Primary | fence config                        | fence: {clusterId: abc}
          Standby | promote config --accept-differences | promote: {acceptDifferences: true}
          Fenced  | promote config --force --unfence    | promote: {force: true, unfence: true}
          """)
  void aCommandCreatesItsTaskAfterConsent(String role, String command, String operation) {
    pair(role);
    assertThat(run(command).error()).contains("Add --yes");
    assertThat(run(command + " --yes").err()).contains("deleting it does not stop it");
    assertThat(cluster.api.writes())
        .extracting(write -> write.json().path("spec"))
        .containsExactly(yaml("cluster: config\nclusterId: abc\n" + operation));
  }

  @Test
  void commandsInTheFencedSiteAreRefused() {
    pair("Fenced");
    assertThat(run("promote config --force --yes").error()).contains("is fenced");
    assertThat(run("promote config --unfence --yes").error()).contains("needs --force");
    assertThat(run(ADD).error()).contains("not a running primary");
    assertThat(cluster.api.writes()).isEmpty();
  }

  @Test
  void aDryRunPrintsOnlyACheckOfTheCurrentSpec() {
    pair("Standby");
    assertThat(dryRun("True", 1).ok()).contains("passes: details");
    assertThat(dryRun("False", 1).error()).contains("does not pass: details");
    assertThat(dryRun("True", 0).error()).contains("has not checked the current spec");
    assertThat(cluster.api.writes()).isEmpty();
  }

  private Cli.Result dryRun(String status, int generation) {
    cluster.update(
        "status: {conditions: [{type: TakeoverReady, status: '%s', message: details, observedGeneration: %d}]}"
            .formatted(status, generation));
    return run("promote config --dry-run --force --yes");
  }
}
