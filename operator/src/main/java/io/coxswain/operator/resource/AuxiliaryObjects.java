package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpec;
import io.coxswain.crd.v1alpha1.ImportSpec;
import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.operator.backup.BackupSchedule;
import io.coxswain.operator.backup.Backups;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.backup.RestoreSource;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.backup.Staging;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Builds the objects of the backup agent, the importer, the replicator and the restore pod.
public final class AuxiliaryObjects {
  private AuxiliaryObjects() {}

  /// The desired objects for auxiliary pods, except the restore pod itself, which a step creates.
  /// The status must already record an image.
  static List<HasMetadata> of(ClusterView view) {
    List<HasMetadata> wanted = new ArrayList<>();
    // Wait for status.backup, through which the agent is found for deletion if spec.backup is
    // removed.
    BackupSchedule.effectiveSpec(view)
        .filter(_ -> view.status().backup() != null)
        .ifPresent(spec ->
            wanted.addAll(List.of(agent(view, spec), Services.helper(view, AuxiliaryPod.BACKUP))));
    ImportSpec spec = view.spec().importFrom();
    if (spec != null && Imports.isImporting(view)) {
      wanted.add(importer(view, spec));
      wanted.add(
          StatefulSets.claim(view)
              .edit()
              .withMetadata(Ownership.metadata(view, AuxiliaryPod.IMPORT.objectName(view.names())))
              .build());
      wanted.add(Services.helper(view, AuxiliaryPod.IMPORT));
    }
    StandbySpec standby = view.spec().standby();
    if (standby != null && view.status().standby() != null) {
      wanted.add(replicator(view, standby));
      wanted.add(Services.helper(view, AuxiliaryPod.REPLICATOR));
    }
    if (hasRestorePod(view)) {
      wanted.add(Services.helper(view, AuxiliaryPod.RESTORE));
    }
    return wanted;
  }

  /// Whether an auxiliary pod's object should be deleted. The importer is kept until the status
  /// says that it has finished, because its volume records whether etcd is fenced.
  static boolean isSurplus(ClusterView view, ObjectView object) {
    return view.owns(object)
        && ((object.name().equals(AuxiliaryPod.BACKUP.objectName(view.names()))
                && view.spec().backup() == null)
            || (object.name().equals(AuxiliaryPod.IMPORT.objectName(view.names()))
                && Imports.hasSwitchedOver(view))
            || (object.name().equals(AuxiliaryPod.REPLICATOR.objectName(view.names()))
                && view.spec().standby() == null)
            || (object
                    .key()
                    .equals(
                        new ObjectView.Key(
                            "Service", AuxiliaryPod.RESTORE.objectName(view.names())))
                && !hasRestorePod(view)));
  }

  private static boolean hasRestorePod(ClusterView view) {
    return view.helpers().pods().stream().anyMatch(pod -> pod.kind() == AuxiliaryPod.RESTORE);
  }

  private static Deployment agent(ClusterView view, BackupSpec spec) {
    AuxiliaryPodBuilder agent = new AuxiliaryPodBuilder(view, AuxiliaryPod.BACKUP, "backup", "run");
    agent.addStorage(spec.storage());
    agent.addMemberAccess();
    agent.shortenNodeFailureToleration();
    agent
        .flags
        .add("cluster-id", view.status().clusterId())
        .add("cluster-name", view.names().namespace() + "/" + view.names().name())
        .add("schedule", spec.schedule())
        .add("snapshots-only", !spec.shipsLog())
        .add("paused", spec.rests());
    Optional.ofNullable(spec.retention())
        .ifPresent(kept ->
            agent.flags.add("keep-count", kept.count()).add("keep-for", agentAge(kept.age())));
    return EphemeralStorage.withRequiredSize(
        view, agent.deployment(Backups.suspensionReason(view).isEmpty(), Backups.revision(view)));
  }

  /// Converts weeks to days, because the agent accepts only hours and days.
  private static @Nullable String agentAge(@Nullable String age) {
    return age != null && age.endsWith("w")
        ? 7 * Integer.parseInt(age.substring(0, age.length() - 1)) + "d"
        : age;
  }

  private static Deployment importer(ClusterView view, ImportSpec spec) {
    String name = AuxiliaryPod.IMPORT.objectName(view.names());
    AuxiliaryPodBuilder importer = new AuxiliaryPodBuilder(view, AuxiliaryPod.IMPORT, "import");
    importer.addMemberAccess();
    importer
        .flags
        .add("directory", importer.mountPvc("journal", name, "/import"))
        .add("etcd-endpoints", String.join(",", spec.endpoints()));
    importer.container.addToVolumeMounts(ScratchVolumes.directoryOf("journal"));
    importer.mountSecret("etcd-credentials", spec.credentialsSecretName(), "");
    ImportSpec.Learner learner = spec.learner();
    if (learner != null) {
      String defaultUrl =
          "%s://%s.%s.svc:%d"
              .formatted(
                  learner.secretName() == null ? "http" : "https",
                  name,
                  view.names().namespace(),
                  ClusterNames.PEER_PORT);
      importer
          .flags
          .add("learner-url", Objects.requireNonNullElse(learner.peerURL(), defaultUrl))
          .add("learner-port", ClusterNames.PEER_PORT);
      importer.mountSecret("learner-credentials", learner.secretName(), "");
      importer.container.addToPorts(StorePorts.port("peer", ClusterNames.PEER_PORT));
    }
    return importer.deployment(true, "");
  }

  /// The replicator already runs during bootstrap, because the primary keeps the Raft log after the
  /// snapshot only for a short time.
  private static Deployment replicator(ClusterView view, StandbySpec spec) {
    AuxiliaryPodBuilder replicator =
        new AuxiliaryPodBuilder(view, AuxiliaryPod.REPLICATOR, "standby", "run");
    replicator.addMemberAccess();
    replicator.addRemoteAccess(spec);
    Optional.ofNullable(spec.remoteBackups()).ifPresent(replicator::addStorage);
    replicator.shortenNodeFailureToleration();
    return replicator.deployment(!view.spec().hibernates(), "");
  }

  /// Builds the restore pod. The kubelet restarts its container, with backoff, until it succeeds.
  public static Pod restorePod(
      ClusterView view, RestoreStatus restore, RestoreSource.Found source) {
    ClusterNames names = view.names();
    String first = names.pod(0);
    AuxiliaryPodBuilder helper = restoreFrom(view, source);
    var _ = helper.mountPvc(names.volumeClaimTemplate(), names.volume(first), StoreContainer.MOUNT);
    helper
        .flags
        .add("result-file", "/dev/termination-log")
        .addAll(source.flags())
        .addAll(List.of("--"))
        .add("stage", restore.id())
        .add("data-dir", StoreContainer.DATA_DIR)
        .add("name", first)
        .add("initial-cluster", InitialCluster.of(view, List.of(first)))
        .add("initial-cluster-token", restore.id())
        .add("users", source instanceof RestoreSource.Stored ? Restores.usersFlag(view) : "keep")
        .add("importing", Imports.isImporting(view));
    helper.pod.withRestartPolicy("OnFailure");
    if (Imports.isImporting(view)) {
      helper.shareNodeWith(AuxiliaryPod.IMPORT.selector(names));
    } else if (Staging.firstMember(view).isPresent()) {
      helper.shareNodeWith(Map.of("statefulset.kubernetes.io/pod-name", first));
      helper.capCpuRequest();
    }
    PodTemplateSpec template = helper.template(restore.id());
    return new PodBuilder()
        .withNewMetadataLike(template.getMetadata())
        .withNamespace(names.namespace())
        .withName(Restores.podName(view, restore.id()))
        .withOwnerReferences(Ownership.owner(view))
        .endMetadata()
        .withSpec(template.getSpec())
        .build();
  }

  private static AuxiliaryPodBuilder restoreFrom(ClusterView view, RestoreSource.Found source) {
    return switch (source) {
      case RestoreSource.Stored stored -> restoreFromStorage(view, stored.storage());
      case RestoreSource.OwnData _ -> restoreFromOwnData(view);
      case RestoreSource.Primary(StandbySpec remote) -> restoreFromPrimary(view, remote);
    };
  }

  private static AuxiliaryPodBuilder restoreFromPrimary(ClusterView view, StandbySpec remote) {
    AuxiliaryPodBuilder helper =
        new AuxiliaryPodBuilder(view, AuxiliaryPod.RESTORE, "standby", "seed");
    helper.addScratchSpace();
    helper.addRemoteAccess(remote);
    return helper;
  }

  private static AuxiliaryPodBuilder restoreFromOwnData(ClusterView view) {
    AuxiliaryPodBuilder helper = new AuxiliaryPodBuilder(view, AuxiliaryPod.RESTORE, "rebuild");
    helper.addScratchSpace();
    helper.flags.add("data-dir", StoreContainer.DATA_DIR);
    return helper;
  }

  private static AuxiliaryPodBuilder restoreFromStorage(
      ClusterView view, BackupStorageSpec storage) {
    AuxiliaryPodBuilder helper =
        new AuxiliaryPodBuilder(view, AuxiliaryPod.RESTORE, "backup", "restore");
    Staging.relayAddress(view, storage)
        .ifPresentOrElse(
            agent -> helper.addRelayedStorage(storage, agent), () -> helper.addStorage(storage));
    return helper;
  }
}
