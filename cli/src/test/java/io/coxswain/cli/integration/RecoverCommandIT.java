package io.coxswain.cli.integration;

import static io.coxswain.operator.apiserver.RecordingApiServer.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `recover` against a played operator. `QuorumLostForGoodTest` runs it against the real one.
@ExtendWith(SharedMembers.Resolver.class)
class RecoverCommandIT {
  private static final String TASKS = "POST /apis/coxswain.dev/v1alpha1/namespaces/shop/storetasks";
  private static final String CLAIM =
      "DELETE /api/v1/namespaces/shop/persistentvolumeclaims/data-config-0";
  private static final String POD = "DELETE /api/v1/namespaces/shop/pods/config-0";
  private static final String KEPT =
      "VolumeKept, message: 'PVC data-config-0 still holds the data of the removed member a0'";
  private static final String DONE = "Done: shop/config has 3 healthy members.";

  private final Cli cli;

  @AutoClose private final MockStoreCluster cluster;

  RecoverCommandIT(SharedMembers members, @TempDir Path directory) throws IOException {
    cluster = new MockStoreCluster(members);
    cli = Cli.plugin(cluster.api.kubeconfig(directory, "shop"));
    cluster.api.reportStatuses("phase: Succeeded\nmessage: recovered");
  }

  private void loseQuorum() {
    cluster.update(
        """
        status:
          clusterId: c0
          conditions: [{type: Available, status: 'False', reason: QuorumLost}]
        """);
  }

  private void recovered(int voters, String progress) {
    cluster.update(
        """
        status:
          clusterId: c1
          leader: {name: config-2}
          votingMembers: %1$d
          readyReplicas: %1$d
          members: [{name: config-0}, {name: config-2, memberId: c2}]
          conditions:
          - {type: Available, status: "True", reason: QuorumHealthy}
          - {type: DataLossPossible, status: "True", reason: QuorumRecovered}
          - {type: Progressing, status: "False", reason: %2$s}
        """
            .formatted(voters, progress));
  }

  private void claim(String annotations) {
    cluster.api.apply(
        "kind: PersistentVolumeClaim\napiVersion: v1\nmetadata: {name: data-config-0, namespace: shop, uid: old, annotations: {%s}}"
            .formatted(annotations));
  }

  /// The operator stops at the PVC of config-0 after the recovery, and finishes once that pod is deleted.
  private void loseQuorumWithOldData() {
    loseQuorum();
    claim("coxswain.dev/member-id: a0");
    cluster.api.onWrite(write -> {
      if (write.path().endsWith("/storetasks")) {
        recovered(1, KEPT);
      } else if (write.path().endsWith("/pods/config-0")) {
        recovered(3, "Reconciled, message: fine");
      }
    });
  }

  private List<String> writes() {
    return cluster.api.writes().stream().map(write -> write.method() + " " + write.path()).toList();
  }

  @Test
  void withEmptyVolumesItRunsThroughAndLeavesTheAcknowledgementToTheUser() {
    loseQuorum();
    cluster.api.onWrite(_ -> recovered(3, "Reconciled, message: fine"));

    assertThat(cli.typing("config").run("recover", "config", "--survivor", "config-2").ok())
        .contains(DONE, "coxswain.dev/accept-cluster-id=c1");
    assertThat(writes()).containsExactly(TASKS);
    assertThat(cluster.api.writes().getFirst().json().path("spec"))
        .isEqualTo(yaml("cluster: config\nclusterId: c0\nrecoverQuorum: {survivor: config-2}"));
  }

  @Test
  void allOtherSitesMustBeAbandonedByName() {
    loseQuorum();
    assertThat(cli.run("recover", "config", "-y", "--abandon-sites=west").error())
        .contains("has no spec.site");
    cluster.addSites();
    assertThat(cli.run("recover", "config", "-y").error()).contains("second cluster");
    assertThat(cli.run("recover", "config", "-y", "--abandon-sites=west").error())
        .contains("add --abandon-sites north,west");
    assertThat(writes()).isEmpty();

    cli.run("recover", "config", "-y", "--no-wait", "--abandon-sites=west,north").ok();

    assertThat(cluster.api.writes().getFirst().json().at("/spec/recoverQuorum"))
        .isEqualTo(yaml("abandonSites: [west, north]"));
  }

  @Test
  void yesDoesNotDeleteDataAndASecondRunContinues() {
    loseQuorumWithOldData();

    assertThat(cli.run("recover", "config", "--yes").error())
        .contains("data-config-0 was kept", "recover config -n shop --delete-old-volumes");
    assertThat(cli.typing("yes").run("recover", "config").error()).contains("was kept");
    assertThat(writes()).containsExactly(TASKS);

    assertThat(cli.run("recover", "config", "--delete-old-volumes").ok()).contains(DONE);
    assertThat(writes()).containsExactly(TASKS, CLAIM, POD);
    assertThat(cluster.api.writes().get(1).json().at("/preconditions/uid").asText())
        .isEqualTo("old");
  }

  @Test
  void aVolumeWithDataIsDeletedWhenItsNameIsTyped() {
    loseQuorumWithOldData();

    assertThat(cli.typing("config\ndata-config-0").run("recover", "config").ok()).contains(DONE);
    assertThat(writes()).containsExactly(TASKS, CLAIM, POD);
  }

  @ParameterizedTest
  @ValueSource(ints = {404, 409})
  void theOperatorMayDeleteThePodFirst(int code) {
    recovered(1, KEPT);
    claim("coxswain.dev/member-id: a0");
    cluster.api.onWrite(_ -> {
      cluster.api.fail("pods", code);
      recovered(3, "Reconciled, message: fine");
    });

    assertThat(cli.run("recover", "config", "--delete-old-volumes").ok()).contains(DONE);
    assertThat(writes()).containsExactly(CLAIM);
  }

  @Test
  void anOutdatedConditionDeletesNoNewVolume() {
    recovered(1, KEPT);
    for (String annotations : List.of("", "coxswain.dev/member-id: c2")) {
      claim(annotations);
      assertThat(cli.run("recover", "config", "--delete-old-volumes", "--wait-minutes=0").error())
          .contains("not all members are back yet");
    }
    assertThat(writes()).isEmpty();
  }

  @Test
  void aRecoveryInProgressIsNotRequestedAgain() {
    loseQuorum();
    cluster.api.apply(
        """
        apiVersion: coxswain.dev/v1alpha1
        kind: StoreTask
        metadata: {name: first, generateName: f, namespace: shop, creationTimestamp: "2026-01-01T00:00:00Z"}
        spec: {cluster: config, recoverQuorum: {}}
        """);

    assertThat(cli.run("recover", "config", "--survivor=config-1").error())
        .contains("kubectl delete storetask first -n shop");
    Cli.Result result = cli.run("recover", "config", "--wait-minutes=0");
    assertThat(result.err()).contains("The StoreTask first is in progress");
    assertThat(result.out()).isEqualTo("Done: recovered\n");
    assertThat(writes()).isEmpty();
  }

  @Test
  void itChangesNothingWithoutNeedOrConsent() {
    assertThat(cli.run("recover", "config", "--yes").error()).contains("has not lost its quorum");
    loseQuorum();
    assertThat(cli.run("recover", "config").error()).contains("permanently lost", "Add --yes");
    assertThat(cli.run("recover", "config", "--yes", "--survivor=config-7").error())
        .contains("config-7 is not a member");
    assertThat(cli.run("recover", "config", "--yes", "--wait-minutes=-1").error())
        .contains("must not be negative");
    assertThat(writes()).isEmpty();
  }
}
