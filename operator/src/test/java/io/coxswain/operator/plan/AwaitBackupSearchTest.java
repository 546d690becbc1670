package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.Problem;
import io.coxswain.api.backup.SearchResult;
import io.coxswain.api.backup.SearchResult.History;
import io.coxswain.crd.v1alpha1.BackupSpecBuilder;
import io.coxswain.crd.v1alpha1.BackupStorageSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpecBuilder;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.operator.backup.BackupSearch;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Git applies a StoreCluster with `spec.backup`, for the first time or after a total loss.
class AwaitBackupSearchTest {
  private static final History OLD = History.newBuilder().setClusterId("a1").build();
  private static final History LATEST = History.newBuilder().setClusterId("b2").build();

  private final ModelCluster cluster = ModelCluster.applied(3);
  private final ModelWorld world = new ModelWorld(cluster);

  AwaitBackupSearchTest() {
    cluster.helpers.startsAnyway = false;
    cluster.helpers.backup = BackupSpecBuilder.builder().storage(claim("backups")).build();
  }

  private static BackupStorageSpec claim(String name) {
    return BackupStorageSpecBuilder.builder().claimName(name).build();
  }

  private void restore(String yaml) {
    cluster.helpers.restore =
        yaml.isEmpty() ? null : Serialization.unmarshal(yaml, RestoreSpec.class);
  }

  private void storageHas(History... histories) {
    podReports(
        AgentReport.newBuilder()
            .setSearch(SearchResult.newBuilder().addAllHistories(List.of(histories))));
  }

  private void podReports(AgentReport.Builder report) {
    cluster.helpers.agent = null;
    world.run(10);
    assertThat(cluster.helpers.deployed)
        .startsWith("backup", "search")
        .contains("--cluster-name=" + cluster.names.nameInBackups());
    cluster.helpers.agentRevision = BackupSearch.podRevision(ModelViews.of(cluster));
    cluster.helpers.agent = report.build();
  }

  private String waitsBecause() {
    world.run(600);
    assertThat(cluster.pods).isEmpty();
    assertThat(cluster.helpers.restorePod()).isEmpty();
    return ModelViews.conditionText(cluster.status, "Ready");
  }

  /// Returns the flags of the restore, if there was one.
  private List<String> starts() {
    for (int pass = 0; pass < 10 && cluster.helpers.deployed.contains("search"); pass++) {
      world.run(1);
    }
    cluster.helpers.agent = null;
    assertThat(world.settle()).isTrue();
    assertThat(cluster.members).hasSize(3);
    assertThat(cluster.helpers.deployed).startsWith("backup", "run");
    assertThat(world.acts.crimes()).isEmpty();
    return cluster.helpers.taken.stream().flatMap(List::stream).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ifAvailable: true"})
  void aFirstInstallationStartsEmpty(String yaml) {
    restore(yaml);
    storageHas();

    assertThat(starts()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "from: {clusterId: a1}",
        "from: {clusterId: a1}\nat: {revision: 5}",
        "from: {file: old.db}",
        "from: {storage: {claimName: other}}"
      })
  void otherDataThanTheLatestNeedsTheUser(String yaml) {
    restore(yaml);
    storageHas(LATEST, OLD);

    assertThat(waitsBecause())
        .startsWith("False EarlierBackupsFound")
        .contains("{from: {clusterId: \"b2\"}}")
        .endsWith("coxswain.dev/start-anyway=" + cluster.uid);

    cluster.helpers.startsAnyway = true;
    assertThat(starts().isEmpty()).isEqualTo(yaml.isEmpty());
  }

  @Test
  void theLatestHistoryIsRestoredWithoutAQuestion() {
    restore("from: {clusterId: a1}");
    storageHas(LATEST, OLD);
    assertThat(waitsBecause()).startsWith("False EarlierBackupsFound");

    restore("from: {clusterId: b2}");

    assertThat(starts()).contains("--cluster-id=b2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ifAvailable: true", "from: {clusterId: a1}"})
  void anUnreadableStorageStartsNothing(String yaml) {
    restore(yaml);
    assertThat(waitsBecause()).startsWith("False BackupSearchFailing");

    podReports(AgentReport.newBuilder().addProblems(Problem.newBuilder().setMessage("denied")));
    assertThat(waitsBecause()).startsWith("False BackupSearchFailing").endsWith("denied");
  }

  @Test
  void theResultForAnotherStorageDoesNotCount() {
    storageHas();
    cluster.helpers.backup = BackupSpecBuilder.builder().storage(claim("other")).build();

    assertThat(waitsBecause()).startsWith("False BackupSearchFailing");
  }

  @Test
  void aRebuildRestoresOnceTheWriterIsGone() {
    restore("ifAvailable: true");
    cluster.helpers.startsAnyway = true;
    storageHas(LATEST, OLD);
    assertThat(waitsBecause()).contains("several histories");

    storageHas(LATEST.toBuilder().setLivingWriter(true).build());
    assertThat(waitsBecause()).contains("waits until it stops");

    storageHas(LATEST);
    assertThat(starts()).contains("--cluster-name=" + cluster.names.nameInBackups());
  }

  @Test
  void adoptedVolumesNeedNoSearch() {
    restore("ifAvailable: true");
    storageHas();
    assertThat(starts()).isEmpty();

    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;

    assertThat(starts()).isEmpty();
  }
}
