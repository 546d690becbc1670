package io.coxswain.operator.plan.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.ReplacementStatus;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.observe.ModelSidecar;
import io.coxswain.operator.storeclient.MemberId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A member that has lost its data is replaced by itself; one that is merely away is not.
class ReplaceLostMemberTest {
  private final ModelCluster cluster = ModelCluster.atRest(3);
  private final ModelWorld world = new ModelWorld(cluster);

  @AfterEach
  void nothingWasDoneThatMustNeverBeDone() {
    assertThat(world.acts.crimes()).isEmpty();
  }

  private List<String> acts(int passes) {
    return world.run(passes).stream().map(act -> act.step().label()).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"config-0", "config-1", "config-2"})
  void aFreshOneTakesItsPlace(String pod) {
    MemberId old = cluster.require(pod).id;
    cluster.lost.damage(pod);
    assertThat(acts(60)).startsWith("BeginOperation", "RemoveMember").endsWith("Promote");
    assertThat(cluster.require(pod).id).isNotEqualTo(old);
    assertThat(cluster.voters()).hasSize(3).allMatch(member -> member.up);
    assertThat(cluster.status.operation()).isNull();
    assertThat(cluster.status.lastReplacement())
        .extracting(ReplacementStatus::member, ReplacementStatus::code)
        .containsExactly(pod, "LOG_DAMAGED");
  }

  @Test
  void aMemberThatWasRevertedIsReplaced() {
    cluster.lost.revert("config-2");
    assertThat(acts(60)).startsWith("BeginOperation", "RemoveMember").endsWith("Promote");
    assertThat(cluster.status.lastReplacement())
        .extracting(ReplacementStatus::member, ReplacementStatus::code)
        .containsExactly("config-2", "DATA_REVERTED");
  }

  @ParameterizedTest
  @EnumSource(names = {"RUNNING", "CRASHING"})
  void aSidecarDoesNotHideTheLoss(ModelSidecar sidecar) {
    cluster.nodes.sidecar = sidecar;
    cluster.lost.empty("config-1");

    assertThat(acts(60)).contains("RemoveMember").endsWith("Promote");
    assertThat(cluster.status.lastReplacement())
        .extracting(ReplacementStatus::code)
        .isEqualTo("DATA_MISSING");
  }

  @Test
  void aMemberWithADamagedStateIsReplaced() {
    cluster.lost.exitWith("config-1", "STATE_DAMAGED");
    assertThat(acts(60)).startsWith("BeginOperation", "RemoveMember").endsWith("Promote");
  }

  @ParameterizedTest
  @ValueSource(strings = {"WAL_DIR_MISMATCH", "DATA_DIR_UNUSABLE"})
  void aWrongMountOrAnIoErrorCostsNoVolume(String code) {
    cluster.lost.exitWith("config-1", code);
    assertThat(acts(100)).isEmpty();
  }

  @Test
  void oneThatIsMerelyAwayIsNot() {
    cluster.require("config-1").up = false;
    assertThat(acts(100)).isEmpty();
  }

  @Test
  void itWaitsUntilTheOthersMakeAQuorumWithoutIt() {
    cluster.lost.damage("config-1");
    cluster.require("config-2").up = false;
    assertThat(acts(20)).isEmpty();
    cluster.require("config-2").up = true;
    assertThat(acts(60)).endsWith("Promote");
  }

  @Test
  void theNextOneWaitsForAWhile() {
    cluster.lost.damage("config-1");
    assertThat(acts(28)).endsWith("Promote");
    cluster.lost.damage("config-2");
    world.breathe();
    assertThat(world.pass().text())
        .contains("config-2 has lost its data (LOG_DAMAGED) shortly after another member");
    assertThat(acts(60)).endsWith("Promote");
  }
}
