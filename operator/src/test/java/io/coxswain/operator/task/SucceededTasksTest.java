package io.coxswain.operator.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.BackupStorageSpecBuilder;
import io.coxswain.crd.v1alpha1.RestoreSpecBuilder;
import io.coxswain.crd.v1alpha1.RestoreSpecFromBuilder;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.schema.StoreTaskReader;
import io.coxswain.operator.schema.UntypedStoreTask;
import io.coxswain.operator.view.TaskView;
import io.coxswain.operator.view.VolumeView;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SucceededTasksTest {

  @ParameterizedTest
  @CsvSource({
    "first/back/, true",
    "copy/back/, false",
    "first/another-name/, false",
    "first/back/1, false"
  })
  void aCopyOfADestructiveTaskIsRejectedEvenIfThatNeverSucceeded(String seen, boolean rejected) {
    TaskView task =
        StoreTaskReader.view(
            Serialization.unmarshal(
                """
                metadata: {name: back, namespace: demo, uid: copy, annotations: {coxswain.dev/seen: %s}}
                spec: {cluster: config, restore: {}}
                """
                    .formatted(seen),
                UntypedStoreTask.class));

    assertThat(
            SucceededTasks.checkNotRepeated(ModelViews.of(ModelCluster.applied(1)), task)
                .isPresent())
        .isEqualTo(rejected);
  }

  private static final StoreTaskSpec RESTORE =
      StoreTaskSpec.restore(
          "config",
          RestoreSpecBuilder.builder()
              .from(
                  RestoreSpecFromBuilder.builder()
                      .storage(BackupStorageSpecBuilder.builder().claimName("backups").build())
                      .build())
              .build());

  private final ModelCluster cluster = ModelCluster.atRest(3);
  private final ModelWorld world = new ModelWorld(cluster);

  private static StoreTaskSpec replace(String member) {
    return StoreTaskSpec.replaceMember("config", member);
  }

  private TaskView last() {
    return cluster.tasks.all.getLast();
  }

  private Phase settle() {
    assertThat(world.settle()).isTrue();
    assertThat(world.acts.crimes()).isEmpty();
    return Objects.requireNonNull(last().status().phase());
  }

  private Phase run(String name, StoreTaskSpec spec) {
    cluster.tasks.ask(name, spec);
    return settle();
  }

  private Phase recreate(TaskView task, String repeat) {
    cluster.tasks.recreate(task, repeat);
    return settle();
  }

  @Test
  void aRestoreRunsOnceForEachValueOfTheAnnotation() {
    assertThat(run("undo", RESTORE)).isEqualTo(Phase.SUCCEEDED);
    assertThat(recreate(last(), "")).isEqualTo(Phase.REJECTED);
    assertThat(last().status().message()).contains("already succeeded", "coxswain.dev/repeat");
    assertThat(recreate(last(), "1")).isEqualTo(Phase.SUCCEEDED);
    assertThat(recreate(last(), "1")).isEqualTo(Phase.REJECTED);
    assertThat(cluster.helpers.taken).hasSize(2);
  }

  @Test
  void theRecordOutlivesTheStoreClusterAndEveryOriginalVolume() {
    for (String member : cluster.names.pods(3)) {
      assertThat(run("replace-" + member, replace(member))).isEqualTo(Phase.SUCCEEDED);
    }
    List<String> volumes = cluster.volumes.values().stream().map(VolumeView::uid).toList();
    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;
    assertThat(recreate(cluster.tasks.all.getFirst(), "")).isEqualTo(Phase.REJECTED);
    assertThat(cluster.volumes.values()).extracting(VolumeView::uid).isEqualTo(volumes);
  }

  @Test
  void aTaskForAnotherClusterIdChangesNothing() {
    List<String> volumes = cluster.volumes.values().stream().map(VolumeView::uid).toList();

    assertThat(run("undo", RESTORE.withClusterId("abc"))).isEqualTo(Phase.REJECTED);
    assertThat(last().status().message()).contains("spec.clusterId is abc", clusterId());
    assertThat(run("replace", replace("config-1").withClusterId("abc"))).isEqualTo(Phase.REJECTED);
    assertThat(cluster.helpers.taken).isEmpty();
    assertThat(cluster.volumes.values()).extracting(VolumeView::uid).isEqualTo(volumes);
  }

  @Test
  void aRestoreChangesTheClusterIdThatItNamesAndSoCannotRunTwice() {
    StoreTaskSpec restore = RESTORE.withClusterId(clusterId());

    assertThat(run("undo", restore)).isEqualTo(Phase.SUCCEEDED);
    assertThat(run("undo-again", restore)).isEqualTo(Phase.REJECTED);
    assertThat(cluster.helpers.taken).hasSize(1);
  }

  private String clusterId() {
    return Objects.requireNonNull(cluster.status.clusterId());
  }

  @Test
  void anotherNameOrOperationIsANewRequest() {
    assertThat(run("replace", replace("config-1"))).isEqualTo(Phase.SUCCEEDED);
    cluster.tasks.all.clear();
    assertThat(run("replace", replace("config-2"))).isEqualTo(Phase.SUCCEEDED);
    assertThat(run("again", replace("config-2"))).isEqualTo(Phase.SUCCEEDED);
  }

  @Test
  void rejectedAndHarmlessTasksCanBeRepeated() {
    cluster.helpers.failsWith = "--storage=/claims/backups";
    assertThat(run("undo", RESTORE)).isEqualTo(Phase.REJECTED);
    cluster.helpers.failsWith = "--nothing";
    assertThat(recreate(last(), "")).isEqualTo(Phase.SUCCEEDED);

    StoreTaskSpec move = StoreTaskSpec.moveLeader("config", null);
    assertThat(run("move", move)).isEqualTo(Phase.SUCCEEDED);
    assertThat(recreate(last(), "")).isEqualTo(Phase.SUCCEEDED);
  }

  static Stream<StoreTaskSpec> tasksThatNeedTheClusterId() {
    return Stream.of(
        RESTORE,
        StoreTaskSpec.recoverQuorum("config", null, null),
        StoreTaskSpec.giveUpSite("config", "west"),
        StoreTaskSpec.promote("config", true));
  }

  @ParameterizedTest
  @MethodSource("tasksThatNeedTheClusterId")
  void aTaskThatGitCouldApplyToALaterClusterIsRejectedWithTheValueToWrite(StoreTaskSpec spec) {
    cluster.tasks.askAsWritten("from-git", spec);
    assertThat(settle()).isEqualTo(Phase.REJECTED);
    assertThat(last().status().message()).endsWith("clusterId: \"" + cluster.clusterId + "\"");

    cluster.tasks.askAsWritten("by-uid", spec.withClusterId(cluster.uid));
    assertThat(settle()).isEqualTo(Phase.REJECTED);
    assertThat(last().status().message()).contains("this cluster's ID is " + cluster.clusterId);
  }

  @Test
  void replacementsDoNotPushAnotherTaskOutOfTheRecord() {
    cluster.tasks.ask("undo", RESTORE);
    assertThat(settle()).isEqualTo(Phase.SUCCEEDED);
    TaskView restore = last();
    cluster.volumes.replaceAll((_, volume) ->
        volume.withSucceededTasks(
            Stream.concat(
                    volume.succeededTasks().stream(),
                    IntStream.range(0, 700).mapToObj("9999 task-%d a b replaceMember"::formatted))
                .toList()));
    assertThat(world.settle()).isTrue();

    assertThat(cluster.volumes.values()).allMatch(volume -> volume.succeededTasks().size() == 101);
    assertThat(SucceededTasks.checkNotRepeated(ModelViews.of(cluster), restore)).isPresent();
  }
}
