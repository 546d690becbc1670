package io.coxswain.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.migration.ImportReport;
import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.crd.v1alpha1.ImportSpec;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.assess.MadeFrom;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.resource.AuxiliaryObjects;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.AuxiliaryView;
import io.coxswain.operator.view.AuxiliaryView.AuxiliaryPodView;
import io.coxswain.operator.view.BackupView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.TemplateMark;
import io.coxswain.operator.view.Transport;
import io.coxswain.operator.view.VolumeView;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The pods that back up, restore and import, and what a restore leaves on the first volume.
public final class ModelHelpers {
  /// The steps that only a restore or an import takes.
  public static final List<Class<?>> STEPS =
      List.of(
          Step.SetRestore.class,
          Step.CreateFirstVolume.class,
          Step.StartRestore.class,
          Step.DeleteRestorePod.class,
          Step.OrderSwitch.class);

  /// Those that were taken.
  public final Set<Class<?>> steps = new HashSet<>();

  private final ModelCluster cluster;
  public @Nullable BackupSpec backup;
  public @Nullable RestoreSpec restore;
  public @Nullable ImportSpec importFrom;
  public final List<BackupView> backups = new ArrayList<>();

  /// Whether listing the StoreBackups fails.
  public boolean backupsUnreadable;

  /// Null: it does not answer.
  public @Nullable AgentReport agent;

  public @Nullable ImportReport importer;

  /// The revision of the agent's pod.
  public String agentRevision = "";

  /// A restore with this among its flags fails.
  public String failsWith = "--nothing";

  /// The flags of every restore that a member has started from.
  public final List<List<String>> taken = new ArrayList<>();

  public final Set<String> switches = new HashSet<>();

  private @Nullable Pod restoring;
  private int attempts;
  private boolean succeeded;
  private List<String> staged = List.of();

  ModelHelpers(ModelCluster cluster) {
    this.cluster = cluster;
  }

  AuxiliaryView view() {
    List<AuxiliaryPodView> pods = new ArrayList<>();
    if (restoring != null) {
      pods.add(
          new AuxiliaryPodView(
              AuxiliaryPod.RESTORE,
              pod(restoring.getMetadata().getName()),
              succeeded ? "Succeeded" : "Running",
              succeeded ? "restored" : attempts > 0 ? "no such moment" : "",
              Optional.empty()));
    }
    if (agent != null) {
      pods.add(
          new AuxiliaryPodView(
              AuxiliaryPod.BACKUP, pod("agent"), "Running", "", Optional.of(agent)));
    }
    if (importer != null) {
      pods.add(
          new AuxiliaryPodView(
              AuxiliaryPod.IMPORT, pod("importer"), "Running", "", Optional.of(importer)));
    }
    return new AuxiliaryView(
        pods, backupsUnreadable ? Optional.empty() : Optional.of(List.copyOf(backups)));
  }

  private PodView pod(String name) {
    return new PodView(
        name,
        name,
        Optional.empty(),
        Optional.of("10.0.0.2"),
        false,
        false,
        false,
        attempts,
        Optional.empty(),
        new TemplateMark(agentRevision, "", Transport.PLAINTEXT));
  }

  Outcome run(Step step) {
    steps.add(step.getClass());
    String first = cluster.names.pod(0);
    switch (step) {
      case Step.CreateFirstVolume _ -> {
        cluster.setStorage = cluster.spec().storage();
        cluster.setVolumesFrom = Optional.of(MadeFrom.volumes(cluster.spec()));
        cluster.volumes.putIfAbsent(
            cluster.names.volume(first),
            cluster.disks.volume(first, ModelCluster.UID, ByteSize.parse(cluster.storage)));
      }
      case Step.StartRestore(var status, var source) -> {
        assertThat(cluster.pods).as("members beside a restore").isEmpty();
        restoring = AuxiliaryObjects.restoring(ModelViews.of(cluster), status, source);
        attempts = 0;
        succeeded = false;
      }
      case Step.DeleteRestorePod _ -> restoring = null;
      case Step.OrderSwitch(String _, String request) -> switches.add(request);
      default -> assertThat(step).isInstanceOf(Step.SetRestore.class);
    }
    return new Outcome.Done();
  }

  void work() {
    if (restoring != null
        && !succeeded
        && Restores.volume(ModelViews.of(cluster)).filter(VolumeView::bound).isPresent()) {
      List<String> flags = restoring.getSpec().getContainers().getFirst().getArgs();
      attempts++;
      succeeded = !flags.contains(failsWith);
      staged = succeeded ? flags : List.of();
    }
  }

  /// As the store's `--take-staged` does.
  boolean startsFromRestore(String pod) {
    if (!pod.equals(cluster.names.pod(0))
        || !staged.contains("--stage=" + cluster.membersConfig.get("take-staged"))) {
      return false;
    }
    taken.add(staged);
    staged = List.of();
    if (!cluster.members.isEmpty()) {
      cluster.recovery.by(pod);
    }
    return true;
  }

  boolean isBornRestored() {
    if (cluster.spec().bringsData()) {
      assertThat(taken).as("restores that the first member has").isNotEmpty();
      assertThat(cluster.membersConfig).containsEntry("initial-cluster-state", "existing");
    }
    return !taken.isEmpty();
  }
}
