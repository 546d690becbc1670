package io.coxswain.operator.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelMember;
import io.coxswain.operator.model.ModelWire;
import io.coxswain.operator.model.ModelWire.Break;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.VolumeView;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A member's data are given up because somebody asks for it, if the others can do without them.
class ReplaceMemberTaskTest {
  private final ModelCluster cluster = ModelCluster.atRest(3);
  private final ModelWorld world = new ModelWorld(cluster);

  @AfterEach
  void nothingWasDoneThatMustNeverBeDone() {
    assertThat(world.acts.crimes()).isEmpty();
    assertThat(world.acts.litter()).isEmpty();
  }

  private static StoreTaskSpec replace(String pod) {
    return StoreTaskSpec.replaceMember("config", pod);
  }

  private static List<String> acts(ModelWorld world, int passes) {
    return world.reconcile(passes).stream().map(act -> act.step().label()).toList();
  }

  private static StoreTaskStatus status(ModelCluster cluster) {
    return cluster.tasks.all.getLast().status();
  }

  @Test
  void underTheCorruptAlarmOnlyTheMemberThatItNamesIsRemoved() {
    cluster.corruptAlarms.add(cluster.require("config-2").id);
    cluster.tasks.ask("sound", replace("config-1"));
    assertThat(acts(world, 30)).isEmpty();

    cluster.tasks.all.clear();
    cluster.tasks.ask("corrupt", replace("config-2"));
    assertThat(acts(world, 30)).contains("RemoveMember");
    cluster.corruptAlarms.clear();
    assertThat(world.settle()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"config-0", "config-1", "config-2"})
  void aFreshOneTakesThePlaceOfAHealthyOne(String pod) {
    MemberId old = cluster.require(pod).id;
    VolumeView volume = Objects.requireNonNull(cluster.volumes.get(cluster.names.volume(pod)));
    cluster.tasks.ask("replace", replace(pod));
    assertThat(acts(world, 80))
        .startsWith("BeginTask", "BeginOperation")
        .endsWith("Promote", "RecordTasks", "RecordTasks", "RecordTasks");
    assertThat(cluster.require(pod).id).isNotEqualTo(old);
    assertThat(cluster.volumes.values()).extracting(VolumeView::uid).doesNotContain(volume.uid());
    assertThat(cluster.voters()).hasSize(3).allMatch(member -> member.up);
    assertThat(cluster.status.operation()).isNull();
    assertThat(status(cluster).phase()).isEqualTo(Phase.SUCCEEDED);
    assertThat(status(cluster).message())
        .contains(pod + " was replaced, and the new member is a voter");
  }

  /// Its pod would be there for ever, for nobody says that it has ended.
  @ParameterizedTest
  @ValueSource(strings = {"config-1", "config-2"})
  void aFreshOneTakesThePlaceOfOneWhoseNodeIsGoneForGood(String pod) {
    MemberId old = cluster.require(pod).id;
    cluster.loseNode(pod);
    assertThat(acts(world, 200)).as("nobody has asked for it").isEmpty();
    cluster.tasks.ask("replace", replace(pod));
    assertThat(acts(world, 250))
        .contains("DeletePod")
        .endsWith("Promote", "RecordTasks", "RecordTasks", "RecordTasks");
    assertThat(cluster.require(pod).id).isNotEqualTo(old);
    assertThat(cluster.voters()).hasSize(3).allMatch(member -> member.up);
    assertThat(status(cluster).phase()).isEqualTo(Phase.SUCCEEDED);
  }

  @Test
  void anotherThatIsAwayMakesItWait() {
    cluster.tasks.ask("replace", replace("config-1"));
    cluster.require("config-2").up = false;
    assertThat(acts(world, 10)).isEmpty();
    assertThat(status(cluster).phase()).isEqualTo(Phase.WAITING);
    assertThat(status(cluster).message()).contains("config-2");
  }

  @Test
  void withoutTwoOthersAHealthyOneIsKept() {
    ModelCluster single = ModelCluster.atRest(1);
    single.tasks.ask("replace", replace("config-0"));
    assertThat(acts(new ModelWorld(single), 5)).isEmpty();
    assertThat(status(single).phase()).isEqualTo(Phase.REJECTED);
    assertThat(status(single).message()).contains("set spec.replicas to 3 first");
  }

  @Test
  void whoeverDeletesTheTaskInTimeKeepsTheMember() {
    MemberId old = cluster.require("config-1").id;
    cluster.tasks.ask("replace", replace("config-1"));
    assertThat(acts(world, 2)).containsExactly("BeginTask", "BeginOperation");
    cluster.tasks.all.clear();
    assertThat(acts(world, 20)).isEmpty();
    assertThat(cluster.require("config-1").id).isEqualTo(old);
    assertThat(cluster.status.operation()).isNull();
  }

  /// The operator dies, or hears no reply, at each write in turn.
  @ParameterizedTest
  @EnumSource
  void onceWhereverTheOperatorDies(Break how) {
    int write =
        ModelWire.breakingAtEach(
            how,
            wire -> {
              ModelCluster another = ModelCluster.atRest(3);
              ModelWorld itsWorld = new ModelWorld(another);
              another.tasks.ask("replace", replace("config-1"));
              Set<MemberId> seen = new HashSet<>();
              for (int i = 0; i < 100; i++) {
                itsWorld.reconcile(1, wire);
                another.members.stream().map((ModelMember member) -> member.id).forEach(seen::add);
              }
              assertThat(seen).as("%s", wire).hasSize(4);
              assertThat(status(another).phase()).as("%s", wire).isEqualTo(Phase.SUCCEEDED);
              assertThat(itsWorld.acts.crimes()).isEmpty();
              assertThat(itsWorld.acts.litter()).isEmpty();
            });
    assertThat(write).isGreaterThan(10);
  }
}
