package io.coxswain.operator.plan.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.RetentionSpec;
import io.coxswain.crd.v1alpha1.RetentionSpec.Policy;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.VolumeView;
import org.junit.jupiter.api.Test;

/// Volumes that nobody uses any more.
class RetentionTest {
  private final ModelCluster cluster = ModelCluster.atRest(3);
  private final ModelWorld world = new ModelWorld(cluster);

  @Test
  void thatOfARemovedMemberIsDeletedUnlessTheUserKeepsIt() {
    cluster.replicas = 1;
    assertThat(world.settle()).isTrue();
    assertThat(cluster.volumes).containsOnlyKeys("data-config-0");

    ModelCluster keeping = ModelCluster.atRest(3);
    ModelWorld around = new ModelWorld(keeping);
    keeping.retention = new RetentionSpec(Policy.RETAIN, null);
    keeping.replicas = 1;
    assertThat(around.settle()).isTrue();
    assertThat(keeping.volumes).containsOnlyKeys("data-config-0", "data-config-1", "data-config-2");
    assertThat(keeping.members).hasSize(1);

    // It can't be used again: the id of its member is removed for good.
    keeping.replicas = 3;
    while (!(around.decide() instanceof Decision.Blocked)) {
      around.run(1);
    }
    assertThat(around.decide().conditionReason()).isEqualTo(Reason.VOLUME_KEPT);
    assertThat(around.decide().text()).contains("delete pvc data-config-1");
    assertThat(around.acts.crimes()).isEmpty();
  }

  @Test
  void allGoWithTheStoreClusterIfTheUserSaysSo() {
    assertThat(cluster.volumes.values()).noneMatch(VolumeView::deletedWithCluster);
    cluster.retention = new RetentionSpec(null, Policy.DELETE);
    assertThat(world.settle()).isTrue();
    assertThat(cluster.volumes.values()).allMatch(VolumeView::deletedWithCluster);
    cluster.retention = null;
    assertThat(world.settle()).isTrue();
    assertThat(cluster.volumes.values()).noneMatch(VolumeView::deletedWithCluster);
  }
}
