package io.coxswain.operator.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWire;
import io.coxswain.operator.model.ModelWire.Break;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.TaskView;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The lead moves because somebody asks for it, once or not at all.
class MoveLeaderTaskTest {
  private final ModelCluster cluster = ModelCluster.atRest(3);
  private final ModelWorld world = new ModelWorld(cluster);

  private static StoreTaskSpec moveTo(@Nullable String pod) {
    return StoreTaskSpec.moveLeader("config", pod).withDeadlineSeconds(60);
  }

  private StoreTaskStatus status(String task) {
    return cluster.tasks.all.stream()
        .filter(found -> found.name().equals(task))
        .map(TaskView::status)
        .findFirst()
        .orElseThrow();
  }

  private void ends(String task, Phase phase, String... words) {
    assertThat(status(task).phase()).as("%s", status(task)).isEqualTo(phase);
    assertThat(status(task).message()).contains(words);
  }

  private String leader() {
    return cluster.leader.flatMap(cluster::member).orElseThrow().pod;
  }

  @Test
  void itMovesToWhomIsNamed() {
    cluster.tasks.ask("move", moveTo("config-2"));
    world.pass();
    assertThat(status("move").phase()).isEqualTo(Phase.RUNNING);
    assertThat(leader()).as("nothing is done before the status says so").isEqualTo("config-0");
    world.reconcile(3);
    assertThat(leader()).isEqualTo("config-2");
    ends("move", Phase.SUCCEEDED, "config-2 is the leader");
    assertThat(status("move").act()).isEqualTo("moveLeader config-2");
    assertThat(Objects.requireNonNull(status("move").conditions()))
        .extracting(Condition::type, Condition::status, Condition::reason)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("Finished", "True", "Succeeded"),
            org.assertj.core.groups.Tuple.tuple("Succeeded", "True", "Succeeded"));
  }

  @Test
  void whoeverHasMostOfTheLogTakesOverIfNobodyIsNamed() {
    cluster.tasks.ask("move", moveTo(null));
    cluster.require("config-1").matchIndex = cluster.lastIndex - 100;
    world.reconcile(3);
    assertThat(leader()).isEqualTo("config-2");
    ends("move", Phase.SUCCEEDED, "config-2 is the leader");
  }

  /// The operator dies, or hears no reply, at each write in turn.
  @ParameterizedTest
  @EnumSource
  void itMovesOnceWhereverTheOperatorDies(Break how) {
    int write =
        ModelWire.breakingAtEach(
            how,
            wire -> {
              ModelCluster another = ModelCluster.atRest(3);
              ModelWorld itsWorld = new ModelWorld(another);
              another.tasks.ask("move", moveTo("config-1"));
              long term = another.term;
              itsWorld.reconcile(20, wire);
              assertThat(another.term).as("%s", wire).isEqualTo(term + 1);
              assertThat(another.tasks.all.getFirst().status().phase()).isEqualTo(Phase.SUCCEEDED);
            });
    assertThat(write).isGreaterThan(3);
  }

  @Test
  void anElectionMeanwhileEndsIt() {
    cluster.tasks.ask("move", moveTo("config-2"));
    world.pass();
    cluster.leader = Optional.of(cluster.require("config-1").id);
    cluster.term++;
    world.reconcile(5);
    assertThat(leader()).isEqualTo("config-1");
    ends("move", Phase.FAILED, "config-1 was elected in the meantime", "create a new StoreTask");
  }

  @Test
  void whatCannotBeIsRejectedAtOnceWithWhatToDoInstead() {
    cluster.tasks.ask("typo", moveTo("config-7"));
    cluster.tasks.ask("done", moveTo("config-0"));
    cluster.require("config-2").unfit = true;
    world.reconcile(1);
    ends("typo", Phase.REJECTED, "config-7 is not a member", "config-0, config-1, config-2");
    ends("done", Phase.SUCCEEDED, "config-0 is already the leader");
    world.reconcile(100);
    cluster.tasks.ask("slow", moveTo("config-2"));
    world.reconcile(5);
    ends("slow", Phase.REJECTED, "marks config-2 as ineligible", "status.timing");
    ModelCluster single = ModelCluster.atRest(1);
    single.tasks.ask("alone", moveTo(null));
    new ModelWorld(single).pass();
    assertThat(single.tasks.all.getFirst().status().message()).contains("no other voter");
  }

  @Test
  void itSaysWhatItWaitsForAndNeverMovesAfterItsDeadline() {
    cluster.tasks.ask("first", moveTo("config-1"));
    cluster.tasks.ask("second", moveTo("config-1"));
    cluster.paused = true;
    world.reconcile(2);
    ends("first", Phase.WAITING, "spec.paused is true");
    ends("second", Phase.WAITING, "waiting for StoreTask first to finish");
    cluster.paused = false;
    cluster.require("config-1").up = false;
    world.reconcile(2);
    ends("first", Phase.WAITING, "waiting for config-1 to be a healthy voter");
    cluster.advance(60_000);
    cluster.require("config-1").up = true;
    world.reconcile(10);
    ends("first", Phase.REJECTED, "did not start within 60 s", "waiting for config-1 to be");
    ends("second", Phase.REJECTED, "did not start within 60 s");
    assertThat(leader()).isEqualTo("config-0");
  }

  @Test
  void oneThatHasToWaitHoldsUpNoOther() {
    cluster.require("config-1").up = false;
    cluster.tasks.ask("first", moveTo("config-1"));
    cluster.tasks.ask("second", moveTo("config-2"));
    world.reconcile(3);
    ends("first", Phase.WAITING, "waiting for config-1 to be a healthy voter");
    ends("second", Phase.SUCCEEDED, "config-2 is the leader");
  }

  @Test
  void whatWasBegunIsNotDoneAfterItsDeadlineEither() {
    cluster.tasks.ask("move", moveTo("config-1"));
    world.pass();
    cluster.paused = true;
    world.reconcile(2);
    ends("move", Phase.RUNNING, "spec.paused is true");
    cluster.advance(60_000);
    cluster.paused = false;
    world.reconcile(10);
    ends("move", Phase.FAILED, "did not finish within 60 s");
    assertThat(leader()).isEqualTo("config-0");
  }
}
