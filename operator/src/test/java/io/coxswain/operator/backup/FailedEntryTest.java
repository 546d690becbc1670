package io.coxswain.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.RestoreSpecBuilder;
import io.coxswain.crd.v1alpha1.RestoreSpecFromBuilder;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Members that exit with `APPLY_FAILED` at entry 42 of term 3.
class FailedEntryTest {
  private final ModelWorld world = new ModelWorld(ModelCluster.atRest(3));
  private final ModelCluster cluster = world.cluster;
  private final List<String> volumes = volumes();

  @Test
  void theStatusNamesTheEntryAndNothingIsDeleted() {
    failAll();
    assertThat(Objects.requireNonNull(cluster.status.conditions()))
        .filteredOn(found -> found.type().equals("Stalled"))
        .singleElement()
        .satisfies(found -> {
          assertThat(found.status()).isEqualTo("True");
          assertThat(found.message())
              .contains("APPLY_FAILED", "failedEntry: {index: 42, term: 3}")
              .doesNotContain("coxswain recover");
        });
    assertThat(volumes()).isEqualTo(volumes);
  }

  @Test
  void aSingleMemberThatFailsKeepsItsVolume() {
    cluster.lost.failToApply("config-2");
    live();
    assertThat(volumes()).isEqualTo(volumes);
    assertThat(restoreBefore(42, 3).message()).contains("the cluster is serving");
  }

  @Test
  void theFirstMemberIsRebuiltFromItsOwnData() {
    failAll();
    assertThat(restoreBefore(42, 3).phase()).isEqualTo(Phase.SUCCEEDED);
    assertThat(cluster.helpers.taken.getFirst())
        .startsWith("rebuild")
        .contains("--before-index=42", "--term=3", "--users=keep");
    assertThat(cluster.leader).isPresent();
    assertThat(volumes()).isEqualTo(volumes);
  }

  @Test
  void aMistypedIndexIsRejected() {
    failAll();
    StoreTaskStatus status = restoreBefore(4, 3);
    assertThat(status.phase()).isEqualTo(Phase.REJECTED);
    assertThat(status.message()).contains("{index: 42, term: 3}");
    assertThat(cluster.setReplicas).hasValue(3);
  }

  @Test
  void anotherOutageIsRejected() {
    List.copyOf(cluster.pods.keySet()).forEach(cluster.lost::damage);
    live();
    assertThat(restoreBefore(42, 3).message()).contains("no member has exited with APPLY_FAILED");
  }

  private void failAll() {
    List.copyOf(cluster.pods.keySet()).forEach(cluster.lost::failToApply);
    live();
  }

  private StoreTaskStatus restoreBefore(long index, long term) {
    RestoreSpec.From from =
        RestoreSpecFromBuilder.builder()
            .failedEntry(new RestoreSpec.FailedEntry(index, term))
            .build();
    cluster.tasks.ask(
        "rebuild",
        StoreTaskSpec.restore("config", RestoreSpecBuilder.builder().from(from).build()));
    live();
    return cluster.tasks.all.getFirst().status();
  }

  private void live() {
    for (int pass = 0; pass < 40; pass++) {
      world.run(1);
      cluster.advance(5000);
    }
    assertThat(world.acts.crimes()).isEmpty();
  }

  private List<String> volumes() {
    return cluster.volumes.values().stream().map(VolumeView::uid).toList();
  }
}
