package io.coxswain.operator.plan.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.VolumeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Volumes that can't become what the spec asks for are exchanged.
class MigrateVolumesTest {
  private static final int PASSES = 300;

  @org.jspecify.annotations.Nullable private ModelWorld world;

  @AfterEach
  void nothingWasDoneThatMustNeverBeDone() {
    assertThat(world().acts.crimes()).isEmpty();
    assertThat(world().acts.litter()).isEmpty();
  }

  private ModelWorld world() {
    return java.util.Objects.requireNonNull(world);
  }

  private ModelCluster atRest(int replicas) {
    world = new ModelWorld(ModelCluster.atRest(replicas));
    return world.cluster;
  }

  /// How many voted, in every pass until the planner rests.
  private List<Integer> votersUntilRest() {
    List<Integer> voters = new ArrayList<>();
    for (int i = 0; i < PASSES; i++) {
      Decision decision = world().pass();
      world().breathe();
      voters.add(world().cluster.voters().size());
      if (decision instanceof Decision.Converged && world().cluster.status.operation() == null) {
        return voters;
      }
    }
    throw new AssertionError("no rest: " + world().decide());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  void anotherStorageClass(int replicas) {
    ModelCluster cluster = atRest(replicas);
    cluster.storageClass = "fast";
    assertThat(new TreeSet<>(votersUntilRest()))
        .as("full copies at any time")
        .containsExactly(replicas, replicas + 1);
    assertThat(cluster.volumes.values())
        .hasSize(replicas)
        .allMatch(volume -> volume.storageClass().equals(Optional.of("fast")));
  }

  @Test
  void smallerVolumes() {
    ModelCluster cluster = atRest(3);
    cluster.storage = "500Mi";
    votersUntilRest();
    assertThat(cluster.volumes.values())
        .extracting(VolumeView::requestedBytes)
        .containsOnly(ByteSize.parse("500Mi"));
  }

  @Test
  void largerVolumesWhereTheStorageClassCannotGrowThem() {
    ModelCluster cluster = atRest(3);
    cluster.disks.expandable = false;
    cluster.storage = "2Gi";
    votersUntilRest();
    assertThat(cluster.volumes.values())
        .extracting(VolumeView::requestedBytes)
        .containsOnly(ByteSize.parse("2Gi"));
  }

  @Test
  void volumesThatCanGrowAreNotExchanged() {
    ModelCluster cluster = atRest(3);
    cluster.storage = "2Gi";
    assertThat(votersUntilRest()).containsOnly(3);
  }

  @Test
  void theDataMustFitOnTheNewOnes() {
    ModelCluster cluster = atRest(3);
    cluster.usedBytes = ByteSize.parse("200Mi");
    cluster.storage = "500Mi";
    world().reconcile(30);
    assertThat(world().decide().conditionReason()).isEqualTo(Reason.VOLUME_TOO_SMALL);
    assertThat(cluster.volumes.values())
        .hasSize(3)
        .allMatch(volume -> volume.requestedBytes() == ByteSize.parse("1Gi"));
    assertThat(cluster.members)
        .as("writes go on under the quota that was")
        .allMatch(member -> member.space.quotaBytes() > ByteSize.parse("400Mi"));
  }

  @Test
  void aClaimThatWaitsForItsVolumeIsLeftAlone() {
    ModelCluster cluster = atRest(3);
    cluster.forgetWhatVolumesAreFrom();
    cluster.disks.provisionsLate = true;
    cluster.replicas = 5;
    List<String> claims = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      world().reconcile(1);
      Optional.ofNullable(cluster.volumes.get("data-config-3")).ifPresent(v -> claims.add(v.uid()));
    }
    assertThat(new TreeSet<>(claims)).hasSize(1);
    cluster.disks.provision();
    votersUntilRest();
    assertThat(cluster.voters()).hasSize(5);
  }

  @Test
  void missingMembersJoinBeforeVolumesAreExchanged() {
    ModelCluster cluster = atRest(5);
    for (String pod : List.of("config-0", "config-2")) {
      cluster.removeByHand(pod);
      cluster.volumes.remove(cluster.names.volume(pod));
    }
    cluster.replicas = 3;
    cluster.storageClass = "fast";
    cluster.refuses = Step.AddLearner.class::isInstance;
    world().reconcile(40);
    cluster.refuses = _ -> false;
    assertThat(votersUntilRest()).as("full copies at any time").allMatch(voters -> voters >= 3);
  }

  /// Nothing must be removed before a new volume is known to come.
  @Test
  void aStorageClassThatDoesNotExistCostsNothing() {
    ModelCluster cluster = atRest(3);
    cluster.storageClass = ModelCluster.NO_SUCH_CLASS;
    world().reconcile(100);
    assertThat(cluster.voters()).hasSize(3);
    cluster.storageClass = null;
    votersUntilRest();
    assertThat(cluster.volumes.values())
        .hasSize(3)
        .allMatch(volume -> volume.storageClass().equals(Optional.of("standard")));
  }
}
