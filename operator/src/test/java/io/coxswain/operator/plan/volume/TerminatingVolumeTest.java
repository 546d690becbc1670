package io.coxswain.operator.plan.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.LeadershipSpec;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.UpdateSpecBuilder;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelPod;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A PVC is deleted while its pod runs.
class TerminatingVolumeTest {
  @Test
  void theFirstReconcileWarns() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.disks.deleteByHand("config-1");
    scenario.run(1);
    assertThat(scenario.condition("VolumesReady").reason()).isEqualTo("VolumeTerminating");
    assertThat(scenario.condition("VolumesReady").message())
        .contains("data-config-1", "Do not delete or evict config-1");
    assertThat(scenario.condition("Ready").status()).isEqualTo("False");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theDataMovesBeforeARollingRestartReachesThePod(int replicas) {
    VolumeScenario scenario = new VolumeScenario(replicas);
    ModelCluster cluster = scenario.cluster;
    MemberId old = cluster.require("config-0").id;
    cluster.disks.deleteByHand("config-0");
    cluster.restart = Optional.of("now");

    assertThat(scenario.stepsUntilRest())
        .containsSubsequence(
            "AddLearner config-" + replicas,
            "RemoveMember " + old,
            "DeletePod config-0",
            "AddLearner config-0")
        .doesNotContain("EvictPod config-0");
    assertThat(cluster.volumes.values()).hasSize(replicas).noneMatch(VolumeView::isDeleting);
    assertThat(cluster.pods.values()).allMatch(pod -> pod.template().equals(cluster.setTemplate));
  }

  @Test
  void allPvcsAreReplacedWithoutWaitingForAMaintenanceWindow() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.update = UpdateSpecBuilder.builder().windows(List.of("12:00-13:00")).build();
    scenario.cluster.names.pods(3).forEach(scenario.cluster.disks::deleteByHand);
    scenario.stepsUntilRest();
    assertThat(scenario.cluster.volumes.values()).hasSize(3).noneMatch(VolumeView::isDeleting);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 1", "3, 3", "5, 5"})
  void noEvictionIsAllowedUntilTheDataHasMoved(int replicas, int deleted) {
    VolumeScenario scenario = new VolumeScenario(replicas);
    ModelCluster cluster = scenario.cluster;
    int before = cluster.minAvailable;
    cluster.update = UpdateSpecBuilder.builder().minStableSeconds(600).build();
    cluster.names.pods(deleted).forEach(cluster.disks::deleteByHand);

    scenario.runUntil(() -> {
      scenario.run(1);
      boolean endangered =
          TerminatingVolumes.firstWithNeededCopy(ModelViews.of(cluster)).isPresent();
      assertThat(!endangered || cluster.minAvailable >= cluster.pods.size()).isTrue();
      return !endangered;
    });

    scenario.stepsUntilRest();
    scenario.run(1);
    assertThat(cluster.minAvailable).isEqualTo(before);
  }

  @Test
  void aPausedClusterRefusesEvictionsToo() {
    VolumeScenario scenario = new VolumeScenario(1);
    scenario.cluster.paused = true;
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.run(1);

    assertThat(scenario.cluster.minAvailable).isEqualTo(2);
  }

  @Test
  void membersWhosePvcsWereDeletedAreReplacedWithoutAPause() {
    VolumeScenario scenario = new VolumeScenario(3);
    ModelCluster cluster = scenario.cluster;
    long start = cluster.upMillis;
    for (String pod : List.of("config-1", "config-2")) {
      cluster.disks.deleteByHand(pod);
      cluster.deletePod(pod);
      assertThat(scenario.stepsUntilRest()).contains("AddLearner " + pod);
    }

    assertThat(Duration.ofMillis(cluster.upMillis - start)).isLessThan(Duration.ofMinutes(5));
  }

  @Test
  void theStatusDoesNotAskForAMemberWhosePvcIsGone() {
    VolumeScenario scenario = new VolumeScenario(1);
    scenario.run(1);
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.cluster.deletePod("config-0");
    scenario.run(120);

    assertThat(scenario.condition("Available").message())
        .contains("PVCs were deleted", "everything-lost.md")
        .doesNotContain("bring back");
  }

  @Test
  void noMemberIsAddedIfThePodIsDeletedNext() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.disks.deleteByHand("config-1");
    assertThat(scenario.run(5)).noneMatch(Decision.Act.class::isInstance);
    scenario.cluster.deletePod("config-1");
    assertThat(scenario.stepsUntilRest())
        .contains("AddLearner config-1")
        .doesNotContain("AddLearner config-3");
  }

  @Test
  void theClusterDoesNotHibernate() {
    VolumeScenario scenario = new VolumeScenario(1);
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.cluster.replicas = 0;
    assertThat(scenario.run(30).getLast().text())
        .contains("data-config-0", "set spec.replicas back");
    assertThat(scenario.cluster.pods).containsOnlyKeys("config-0");
    assertThat(scenario.condition("Stalled").status()).isEqualTo("True");
  }

  @Test
  void theOnlyMemberIsNotRecreatedEvenIfItCrashes() {
    VolumeScenario scenario = new VolumeScenario(1);
    ModelPod pod = Objects.requireNonNull(scenario.cluster.pods.get("config-0"));
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.cluster.crashing.add("config-0");
    scenario.cluster.restart = Optional.of("now");
    assertThat(scenario.run(30).getLast().text()).contains("docs/runbooks/pvc-deleted.md");
    assertThat(scenario.cluster.pods).containsValue(pod);
  }

  @Test
  void aCrashingMemberIsRecreatedIfAQuorumHasSoundPvcs() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.disks.deleteByHand("config-1");
    scenario.cluster.crashing.add("config-1");
    scenario.cluster.restart = Optional.of("now");
    String deleted = scenario.volume("config-1").uid();
    scenario.run(5);
    assertThat(scenario.volume("config-1").uid()).isNotEqualTo(deleted);
  }

  @ParameterizedTest
  @CsvSource({"1,1", "3,2", "3,3", "5,3"})
  void isolatedMembersThatTheQuorumNeedsAskForTheRunbook(int replicas, int deleted) {
    VolumeScenario scenario = isolatedAfterAdoption(replicas);
    ModelCluster cluster = scenario.cluster;
    List<MemberId> members = cluster.voters().stream().map(voter -> voter.id).toList();
    cluster.names.pods(deleted).forEach(cluster.disks::deleteByHand);

    scenario.run(120);

    assertThat(scenario.condition("Stalled").status()).isEqualTo("True");
    assertThat(scenario.condition("Stalled").message())
        .contains("data-config-0 is Terminating", "docs/runbooks/pvc-deleted.md");
    cluster.names.pods(deleted).forEach(cluster.disks::keepVolume);
    scenario.stepsUntilRest();
    assertThat(cluster.voters()).map(voter -> voter.id).isEqualTo(members);
  }

  @Test
  void anIsolatedMemberIsReplacedIfAQuorumHasSoundPvcs() {
    VolumeScenario scenario = isolatedAfterAdoption(3);
    scenario.cluster.disks.deleteByHand("config-0");

    assertThat(scenario.stepsUntilRest())
        .containsSubsequence(
            "DeletePod config-1",
            "DeletePod config-2",
            "DeletePod config-0",
            "AddLearner config-0");
  }

  private static VolumeScenario isolatedAfterAdoption(int replicas) {
    VolumeScenario scenario = new VolumeScenario(replicas);
    ModelCluster cluster = scenario.cluster;
    scenario.run(1);
    cluster.deleteAndApplyAgain();
    cluster.adoptExisting = true;
    scenario.runUntil(() -> cluster.pods.size() == replicas);
    assertThat(cluster.pods.values()).allMatch(pod -> pod.template().isIsolated());
    return scenario;
  }

  @Test
  void aSoundCopyIsNotDiscardedOnRequest() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.cluster.tasks.ask("replace", StoreTaskSpec.replaceMember("config", "config-2"));
    scenario.run(10);
    assertThat(scenario.cluster.tasks.open().getFirst().status().message())
        .contains("Terminating PVC data-config-0");
    assertThat(scenario.cluster.voters()).hasSize(3);
  }

  @Test
  void aQuorumRecoveryDoesNotRestartTheSurvivor() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.cluster.lost.damage("config-1");
    scenario.cluster.lost.damage("config-2");
    requestRecovery(scenario);
    scenario.run(100);
    assertThat(scenario.cluster.tasks.open().getFirst().status().message())
        .contains("PVC data-config-0 is Terminating");
    assertThat(scenario.cluster.status.openRecovery()).isEmpty();
  }

  @Test
  void aStoppedPodKeepsItsPvcUntilTheSurvivorServes() {
    VolumeScenario scenario = new VolumeScenario(3);
    ModelCluster cluster = scenario.cluster;
    ModelPod stopped = cluster.pods.get("config-1");
    cluster.disks.deleteByHand("config-1");
    cluster.crashing.add("config-1");
    cluster.lost.damage("config-2");
    cluster.refuses = step -> step.key().equals("DeletePod config-0");
    requestRecovery(scenario);
    scenario.runUntil(() -> cluster.status.openRecovery().isPresent());
    cluster.restart = Optional.of("now");

    scenario.run(60);

    assertThat(cluster.pods).containsValue(stopped);
  }

  @Test
  void aRecoveryFromALearnerDoesNotDestroyTheOnlyVotersData() {
    VolumeScenario scenario = new VolumeScenario(1);
    ModelCluster cluster = scenario.cluster;
    ModelPod voter = cluster.pods.get("config-0");
    cluster.disks.deleteByHand("config-0");
    scenario.runUntil(() -> cluster.member("config-1").filter(one -> one.started).isPresent());
    assertThat(cluster.require("config-1").learner).isTrue();
    cluster.crashing.add("config-0");
    requestRecovery(scenario);

    scenario.run(200);

    assertThat(cluster.pods).containsValue(voter);
    assertThat(cluster.tasks.open().getFirst().status().message())
        .contains("PVC data-config-0 is Terminating", "config-1 is a learner");
  }

  @Test
  void thePodOfARemovedMemberReleasesItsDeletedPvc() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.disks.deleteByHand("config-1");
    scenario.cluster.removeByHand("config-1");
    assertThat(scenario.stepsUntilRest())
        .containsSubsequence("DeletePod config-1", "AddLearner config-1");
    assertThat(scenario.cluster.voters()).hasSize(3);
  }

  @Test
  void theExtraMemberStaysAlthoughItsVolumeIsOlderThanTheSpec() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.storage = "2Gi";
    scenario.stepsUntilRest();
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.cluster.replicas = 1;

    scenario.stepsUntilRest();

    assertThat(scenario.cluster.volumes.values()).hasSize(1).noneMatch(VolumeView::isDeleting);
  }

  @Test
  void aScaleDownKeepsASoundCopyWhileTheMigrationIsBlocked() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.usedBytes = 300 << 20;
    scenario.cluster.storage = "500Mi";
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.cluster.replicas = 1;

    scenario.run(60);

    assertThat(scenario.cluster.voters()).hasSize(2);
  }

  @Test
  void aReplacementThatHasBegunKeepsTheLastSoundCopy() {
    VolumeScenario scenario = new VolumeScenario(3);
    scenario.cluster.tasks.ask("replace", StoreTaskSpec.replaceMember("config", "config-2"));
    scenario.run(2);
    assertThat(scenario.cluster.status.operation()).isNotNull();
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.cluster.disks.deleteByHand("config-1");

    scenario.stepsUntilRest();

    assertThat(scenario.cluster.volumes.values()).hasSize(3).noneMatch(VolumeView::isDeleting);
  }

  @Test
  void aMembersPvcWithoutLabelsIsProtectedToo() {
    VolumeScenario scenario = new VolumeScenario(1);
    scenario.cluster.disks.unlabel("config-0");
    scenario.cluster.disks.deleteByHand("config-0");
    scenario.cluster.restart = Optional.of("now");

    assertThat(scenario.stepsUntilRest()).doesNotContain("EvictPod config-0");

    assertThat(scenario.cluster.volumes.values()).hasSize(1).noneMatch(VolumeView::isDeleting);
  }

  @Test
  void aHeldRestartDoesNotSendLeadershipBackToTheMemberThatIsBeingRemoved() {
    VolumeScenario scenario = new VolumeScenario(3);
    ModelCluster cluster = scenario.cluster;
    cluster.leadership = new LeadershipSpec(null, List.of("config-2", "config-3"));
    cluster.refuses = step -> step.key().equals("EvictPod config-0");
    cluster.restart = Optional.of("now");
    scenario.run(120);
    String deleted = scenario.volume("config-1").uid();
    cluster.disks.deleteByHand("config-1");

    List<Decision> decisions = scenario.run(120);

    assertThat(scenario.volume("config-1").uid()).isNotEqualTo(deleted);
    assertThat(decisions)
        .filteredOn(decision -> decision.text().startsWith("transferring leadership"))
        .hasSizeBetween(1, 3);
  }

  @Test
  void aMemberThatIsDownIsReplacedOnRequest() {
    VolumeScenario scenario = new VolumeScenario(3);
    ModelCluster cluster = scenario.cluster;
    MemberId old = cluster.require("config-0").id;
    cluster.disks.deleteByHand("config-0");
    cluster.crashing.add("config-0");
    scenario.run(60);

    cluster.tasks.ask("replace", StoreTaskSpec.replaceMember("config", "config-0"));
    scenario.runUntil(() -> cluster.member(old).isEmpty());
    cluster.crashing.clear();
    scenario.stepsUntilRest();

    assertThat(cluster.voters()).hasSize(3);
    assertThat(cluster.volumes.values()).hasSize(3).noneMatch(VolumeView::isDeleting);
  }

  private static void requestRecovery(VolumeScenario scenario) {
    scenario.cluster.tasks.ask("recover", StoreTaskSpec.recoverQuorum("config", null, null));
  }
}
