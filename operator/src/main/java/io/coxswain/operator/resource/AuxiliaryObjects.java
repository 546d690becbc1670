package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpec;
import io.coxswain.crd.v1alpha1.ImportSpec;
import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.crd.v1alpha1.StandbySpec;
import io.coxswain.operator.backup.AuxiliaryAccess;
import io.coxswain.operator.backup.BackupSchedule;
import io.coxswain.operator.backup.BackupSearch;
import io.coxswain.operator.backup.Backups;
import io.coxswain.operator.backup.Imports;
import io.coxswain.operator.backup.RestoreSource;
import io.coxswain.operator.backup.RestoredUsers;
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
    // Create the backup agent only once status.backup is set. If spec.backup is later removed, the
    // operator needs status.backup to find and delete the agent.
    BackupSchedule.effectiveSpec(view)
        .filter(_ -> view.status().backup() != null)
        .ifPresent(spec ->
            wanted.addAll(
                List.of(
                    BackupSearch.isNeeded(view)
                        ? searchDeployment(view, spec)
                        : agentDeployment(view, spec),
                    Services.forAuxiliaryPod(view, AuxiliaryPod.BACKUP))));
    ImportSpec spec = view.spec().importFrom();
    if (spec != null && Imports.isImporting(view)) {
      wanted.add(importerDeployment(view, spec));
      wanted.add(
          StatefulSets.pvcTemplate(view)
              .edit()
              .withMetadata(Ownership.metadata(view, AuxiliaryPod.IMPORT.objectName(view.names())))
              .build());
      wanted.add(Services.forAuxiliaryPod(view, AuxiliaryPod.IMPORT));
    }
    StandbySpec standby = view.spec().standby();
    if (standby != null && view.status().standby() != null) {
      wanted.add(replicatorDeployment(view, standby));
      wanted.add(Services.forAuxiliaryPod(view, AuxiliaryPod.REPLICATOR));
    }
    if (!wanted.isEmpty()) {
      AuxiliaryAccess.newSecretToken(view)
          .ifPresent(token -> wanted.add(Secrets.auxiliaryToken(view, token)));
    }
    if (hasRestorePod(view)) {
      wanted.add(Services.forAuxiliaryPod(view, AuxiliaryPod.RESTORE));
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

  private static Deployment searchDeployment(ClusterView view, BackupSpec spec) {
    AuxiliaryPodBuilder search =
        new AuxiliaryPodBuilder(view, AuxiliaryPod.BACKUP, "backup", "search");
    search.addStorage(spec.storage());
    search.flags.add("cluster-name", view.names().nameInBackups());
    return search.deployment(!view.spec().hibernates(), BackupSearch.podRevision(view));
  }

  private static Deployment agentDeployment(ClusterView view, BackupSpec spec) {
    AuxiliaryPodBuilder agent = new AuxiliaryPodBuilder(view, AuxiliaryPod.BACKUP, "backup", "run");
    agent.addStorage(spec.storage());
    agent.addMemberAccess();
    agent.shortenNodeFailureToleration();
    agent
        .flags
        .add("cluster-id", view.status().clusterId())
        .add("cluster-name", view.names().nameInBackups())
        .add("schedule", spec.schedule())
        .add("snapshots-only", !spec.shipsLog())
        .add("paused", spec.rests());
    Optional.ofNullable(spec.retention())
        .ifPresent(kept ->
            agent
                .flags
                .add("keep-count", kept.count())
                .add("keep-for", convertWeeksToDays(kept.age())));
    return EphemeralStorage.withRequiredSize(
        view,
        agent.deployment(
            Backups.suspensionReason(view).isEmpty(), Backups.configFingerprint(view)));
  }

  /// Converts weeks to days, because the agent accepts only hours and days.
  private static @Nullable String convertWeeksToDays(@Nullable String age) {
    return age != null && age.endsWith("w")
        ? 7 * Integer.parseInt(age.substring(0, age.length() - 1)) + "d"
        : age;
  }

  private static Deployment importerDeployment(ClusterView view, ImportSpec spec) {
    String name = AuxiliaryPod.IMPORT.objectName(view.names());
    AuxiliaryPodBuilder importer = new AuxiliaryPodBuilder(view, AuxiliaryPod.IMPORT, "import");
    importer.addMemberAccess();
    importer
        .flags
        .add("directory", importer.mountPvc("journal", name, "/import"))
        .add("etcd-endpoints", String.join(",", spec.endpoints()));
    importer.container.addToVolumeMounts(ScratchVolumes.tmpMountOn("journal"));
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

  /// Builds the replicator's Deployment. It runs even while the standby bootstraps from a snapshot,
  /// because the primary keeps the Raft entries that follow the snapshot only for a short time.
  private static Deployment replicatorDeployment(ClusterView view, StandbySpec spec) {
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
    AuxiliaryPodBuilder builder = restoreFrom(view, source);
    var _ =
        builder.mountPvc(names.volumeClaimTemplate(), names.volume(first), StoreContainer.MOUNT);
    if (source instanceof RestoreSource.Stored && RestoredUsers.comeFromCluster(view, restore)) {
      builder.addMemberEndpoint("users-from");
    }
    builder
        .flags
        .add("result-file", "/dev/termination-log")
        .addAll(source.flags())
        .addAll(List.of("--"))
        .add("stage", restore.id())
        .add("data-dir", StoreContainer.DATA_DIR)
        .add("name", first)
        .add("initial-cluster", InitialCluster.of(view, List.of(first)))
        .add("initial-cluster-token", restore.id())
        .add(
            "users",
            source instanceof RestoreSource.Stored ? RestoredUsers.flag(view, restore) : "keep")
        .add("importing", Imports.isImporting(view));
    builder.pod.withRestartPolicy("OnFailure");
    if (Imports.isImporting(view)) {
      builder.shareNodeWith(AuxiliaryPod.IMPORT.selector(names));
    } else if (Staging.firstMember(view).isPresent()) {
      builder.shareNodeWith(Map.of("statefulset.kubernetes.io/pod-name", first));
      builder.capCpuRequest();
    }
    PodTemplateSpec template = builder.template(restore.id());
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
    AuxiliaryPodBuilder builder =
        new AuxiliaryPodBuilder(view, AuxiliaryPod.RESTORE, "standby", "seed");
    builder.addScratchSpace();
    builder.addRemoteAccess(remote);
    return builder;
  }

  private static AuxiliaryPodBuilder restoreFromOwnData(ClusterView view) {
    AuxiliaryPodBuilder builder = new AuxiliaryPodBuilder(view, AuxiliaryPod.RESTORE, "rebuild");
    builder.addScratchSpace();
    builder.flags.add("data-dir", StoreContainer.DATA_DIR);
    return builder;
  }

  private static AuxiliaryPodBuilder restoreFromStorage(
      ClusterView view, BackupStorageSpec storage) {
    AuxiliaryPodBuilder builder =
        new AuxiliaryPodBuilder(view, AuxiliaryPod.RESTORE, "backup", "restore");
    Staging.relayAddress(view, storage)
        .ifPresentOrElse(
            agent -> builder.addStorageViaAgent(storage, agent), () -> builder.addStorage(storage));
    return builder;
  }
}
