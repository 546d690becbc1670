package io.coxswain.operator.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.MessageLite;
import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.schedule.Schedule;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.crd.v1alpha1.ImportSpec;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.AuxiliaryTokens;
import io.coxswain.operator.view.AuxiliaryView;
import io.coxswain.operator.view.AuxiliaryView.AuxiliaryPodView;
import io.coxswain.operator.view.BackupView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.TemplateMark;
import io.coxswain.operator.view.Transport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The pods that back up, restore, import and replicate, and what a restore leaves on the first volume.
public final class ModelHelpers {
  /// The steps that only a restore or an import takes.
  public static final List<Class<?>> STEPS =
      List.of(
          Step.SetRestore.class,
          Step.CreateFirstVolume.class,
          Step.StartRestore.class,
          Step.DeleteRestorePod.class,
          Step.RequestSwitchover.class);

  /// Those that were taken.
  public final Set<Class<?>> steps = new HashSet<>();

  private final ModelCluster cluster;
  public @Nullable BackupSpec backup;
  public @Nullable RestoreSpec restore;
  public @Nullable ImportSpec importFrom;
  public @Nullable StandbySpec standby;

  /// Whether the user has confirmed the bootstrap with the StoreCluster's UID.
  public boolean startsAnyway = true;

  public StandbyStatus.Role role = StandbyStatus.Role.PRIMARY;
  public final List<BackupView> backups = new ArrayList<>();

  /// Whether listing the StoreBackups fails.
  public boolean backupsUnreadable;

  /// Null: it does not answer.
  public @Nullable AgentReport agent;

  public @Nullable ImportReport importer;
  public @Nullable ReplicatorReport replicator;

  /// The revision of the agent's pod.
  public String agentRevision = "";

  /// A restore with this among its flags fails.
  public String failsWith = "--nothing";

  /// A restore pod with a lower memory limit fails.
  public long restoreNeedsBytes;

  /// The flags of every restore that a member has started from.
  public final List<List<String>> taken = new ArrayList<>();

  public final Set<String> switches = new HashSet<>();

  /// Whether the backup PVC is attached to another node than the first member's.
  public boolean backupsOnAnotherNode;

  /// Backup and import pods that were evicted.
  public final List<AuxiliaryPodView> evicted = new ArrayList<>();

  /// The flags of the Deployment that was applied last.
  public List<String> deployed = List.of();

  private @Nullable ModelRestorePod restoring;
  private List<String> staged = List.of();

  /// The UID of the PVC that holds the staged data.
  private String stagedOn = "";

  ModelHelpers(ModelCluster cluster) {
    this.cluster = cluster;
  }

  public AuxiliaryView view(boolean backupsListed) {
    List<AuxiliaryPodView> pods = new ArrayList<>(evicted);
    if (restoring != null) {
      pods.add(restoring.view());
    }
    if (agent != null) {
      pods.add(running(AuxiliaryPod.BACKUP, agent));
    }
    if (importer != null) {
      pods.add(running(AuxiliaryPod.IMPORT, importer));
    }
    if (replicator != null) {
      pods.add(running(AuxiliaryPod.REPLICATOR, replicator));
    }
    return new AuxiliaryView(
        pods,
        backupsUnreadable || !backupsListed ? Optional.empty() : Optional.of(List.copyOf(backups)),
        AuxiliaryTokens.NONE);
  }

  private AuxiliaryPodView running(AuxiliaryPod kind, MessageLite report) {
    PodView pod =
        new PodView(
            kind.label(),
            kind.label(),
            Optional.of("another-node").filter(_ -> backupsOnAnotherNode),
            Optional.of("10.0.0.2"),
            false,
            false,
            false,
            0,
            Optional.empty(),
            new TemplateMark(agentRevision, "", Transport.PLAINTEXT),
            false,
            false);
    return new AuxiliaryPodView(kind, pod, "Running", "", Duration.ZERO, Optional.of(report));
  }

  /// The operator applies a Deployment. The agent must be able to parse its schedule.
  void deploy(Deployment deployment) {
    deployed = arguments(deployment);
    deployed.stream()
        .filter(flag -> flag.startsWith("--schedule="))
        .forEach(flag ->
            assertThatCode(() -> new Schedule(flag.substring(flag.indexOf('=') + 1)))
                .as("a backup agent with %s", flag)
                .doesNotThrowAnyException());
  }

  private static List<String> arguments(Deployment deployment) {
    return deployment.getSpec().getTemplate().getSpec().getContainers().getFirst().getArgs();
  }

  /// The restore pod as the operator created it; empty if there is none.
  public Optional<Pod> restorePod() {
    return Optional.ofNullable(restoring).map(pod -> pod.spec);
  }

  /// The kubelet evicts the restore pod, if it is running.
  public void evictRestorePod() {
    Optional.ofNullable(restoring).ifPresent(ModelRestorePod::evict);
  }

  /// Whether a restore pod has found its backup valid.
  boolean hasPassedChecks() {
    RestoreStatus restore = cluster.status.restore();
    return isToBeTaken()
        || (restore != null && staged.contains("--stage=" + restore.id()))
        || (restoring != null && restoring.passedChecks);
  }

  /// Creates the restore pod or the first member's PVC.
  Outcome create(HasMetadata object) {
    if (object instanceof PersistentVolumeClaim claim) {
      if (!cluster.volumes.containsKey(claim.getMetadata().getName())) {
        cluster.disks.setClaimTemplate(claim);
        cluster.disks.claim(cluster.names.pod(0));
        return new Outcome.Done();
      }
    } else if (restoring == null) {
      restoring = new ModelRestorePod(cluster, (Pod) object);
      return new Outcome.Done();
    }
    return new Outcome.NotDone("it exists");
  }

  Outcome delete(PodView pod) {
    if (restoring != null && restoring.view().pod().uid().equals(pod.uid())) {
      restoring = null;
    }
    return new Outcome.Done();
  }

  void work() {
    if (restoring != null && restoring.work()) {
      staged = restoring.flags;
      stagedOn = cluster.disks.of(cluster.names.pod(0)).orElseThrow().uid();
    }
    if (isToBeTaken()) {
      cluster.lost.replaceData(stagedOn);
    }
  }

  private boolean isToBeTaken() {
    return staged.contains("--stage=" + cluster.membersConfig.get("take-staged"))
        && cluster
            .disks
            .of(cluster.names.pod(0))
            .filter(on -> on.uid().equals(stagedOn))
            .isPresent();
  }

  /// As the store's `--take-staged` does.
  boolean startsFromRestore(String pod) {
    if (!pod.equals(cluster.names.pod(0)) || !isToBeTaken()) {
      return false;
    }
    taken.add(staged);
    cluster.copies.becomeOwn();
    staged = List.of();
    if (!cluster.members.isEmpty()) {
      cluster.member(pod).orElseGet(() -> cluster.add(pod, false)).up = true;
      cluster.recovery.by(pod);
    }
    return true;
  }

  boolean isBornRestored() {
    if (cluster.spec().bringsData()
        && !(taken.isEmpty() && restore != null && restore.mayStartEmpty())) {
      assertThat(taken).as("restores that the first member has").isNotEmpty();
      assertThat(cluster.membersConfig).containsEntry("initial-cluster-state", "existing");
    }
    return !taken.isEmpty();
  }
}
