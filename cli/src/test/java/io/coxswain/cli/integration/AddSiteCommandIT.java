package io.coxswain.cli.integration;

import static io.coxswain.operator.apiserver.RecordingApiServer.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.coxswain.operator.apiserver.RecordingApiServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(SharedMembers.Resolver.class)
class AddSiteCommandIT {
  private static final String SOUTH = "--site=south --peer-url=https://{member}.south:2380";

  private final Cli cli;
  @AutoClose private final MockStoreCluster cluster;

  AddSiteCommandIT(SharedMembers members, @TempDir Path directory) throws IOException {
    cluster = new MockStoreCluster(members);
    cli = Cli.plugin(cluster.api.kubeconfig(directory, "shop"));
  }

  private Cli.Result addSite(String flags) {
    return cli.run(("add-site " + flags).split(" ", -1));
  }

  private List<JsonNode> manifests(String flags) {
    cluster.addSites();
    cluster.secret(
        "config-peer-tls", Map.of("ca.crt", "a", "tls.crt", "b", "tls.key", "c", "other", "d"));
    return Stream.of(addSite(flags).ok().split("(?m)^---\n", -1))
        .skip(1)
        .map(RecordingApiServer::yaml)
        .toList();
  }

  @Test
  void itPrintsThePeerCertificateAndThePortableSpec() {
    cluster.update(
        """
        spec:
          image: {repository: store, pullSecrets: [{name: local}]}
          storage: {storageClassName: local, adoptExisting: true}
          pod: {resources: {limits: {memory: 1Gi}}, priorityClassName: local}
          tls: {clientCASecretName: local}
          auth: {users: [{name: app, root: true}]}
          timing: {mode: Auto}
          store: {quota: 200Mi}
          update: {minStableSeconds: 5}
          backup: {storage: {claimName: local}}
          restore: {from: {backup: local}}
        """);

    assertThat(manifests(SOUTH))
        .containsExactly(
            yaml(
                """
                apiVersion: v1
                kind: Secret
                metadata: {name: config-south-join, namespace: shop}
                data: {ca.crt: YQ==, tls.crt: Yg==, tls.key: Yw==}
                """),
            yaml(
                """
                apiVersion: coxswain.dev/v1alpha1
                kind: StoreCluster
                metadata: {name: config-south, namespace: shop}
                spec:
                  replicas: 3
                  version: 9.0.0
                  image: {repository: store}
                  storage: {size: 1Gi}
                  pod: {resources: {limits: {memory: 1Gi}}}
                  tls: {}
                  auth: {users: [{name: app, root: true}]}
                  timing: {mode: Auto}
                  store: {quota: 200Mi}
                  update: {minStableSeconds: 5}
                  site:
                    name: south
                    peerURL: "https://{member}.south:2380"
                    role: Full
                    peerCertificateName: config-peers.shop.svc
                    join:
                      endpoints: ["https://config-0.east:2380", "https://west:23800", "https://north:23800"]
                      credentialsSecretName: config-south-join
                """));
    assertThat(cluster.api.writes()).isEmpty();
  }

  @Test
  void aSiteThatJoinedPassesOnTheFirstSitesCertificateName() {
    cluster.update("spec: {site: {peerCertificateName: first-peers.db.svc}}");

    JsonNode next =
        manifests(SOUTH + " --role=tie-breaker --name=tie --target-namespace=far").getLast();

    assertThat(
            Stream.of(
                    "/metadata/name",
                    "/metadata/namespace",
                    "/spec/replicas",
                    "/spec/site/role",
                    "/spec/site/peerCertificateName")
                .map(path -> next.at(path).asText()))
        .containsExactly("tie", "far", "1", "TieBreaker", "first-peers.db.svc");
  }

  @Test
  void itNeedsASiteThatTheOperatorHasSetUp() {
    assertThat(addSite(SOUTH).error()).contains("shop/config has no spec.site");
    cluster.update("spec: {site: {name: east, peerURL: 'https://{member}:1'}}");
    assertThat(addSite(SOUTH).error()).contains("has no status.sites yet");
    cluster.update(
        "status: {sites: {members: [{name: config-0, peerURL:"
            + " 'https://config-0.config-peers:2380'}]}}");
    assertThat(addSite(SOUTH).error()).contains("has not registered as a site yet");
    cluster.addSites();
    assertThat(addSite(SOUTH).error()).contains("config-peer-tls is missing");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          west  | https://{member}:1         | --replicas=2       | already has a site west
          South | https://{member}:1         | --replicas=2       | --site must be
          south | https://{member}:1         | --name=config-west | the name config-west is taken
          south | https://{member}:1         | --name=1st         | must start with a letter
          south | https://{member}:1         | --replicas=0       | from 1 to 9
          south | https://{member}:1         | --role=witness     | full, preferred or tie-breaker
          south | https://west:2380{ordinal} | --replicas=2       | is the peer URL of config-west-0
          south | https://south:1            | --replicas=2       | its own https URL
          south | https://{member}.{site}:1  | --replicas=2       | its own https URL
          south | https://{member}:99999     | --replicas=2       | its own https URL
          south | https://a:6553{ordinal}    | --replicas=2       | its own https URL
          south | http://{member}:1          | --replicas=2       | its own https URL
          """)
  void aMistakePrintsNoManifest(String site, String url, String flag, String message) {
    cluster.addSites();

    Cli.Result result = cli.run("add-site", "--site", site, "--peer-url", url, flag);

    assertThat(result.error()).contains(message);
    assertThat(result.out()).isEmpty();
  }
}
