package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.screen.Terminal;
import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Waits until a cluster is back at its full size after a quorum recovery.
///
/// The operator reuses empty PVCs by itself. It stops with `VolumeKept` at a PVC that holds a lost
/// member's data, which this class deletes with the user's consent.
///
/// @param deleteOldVolumes the user has given that consent in advance
record Rejoin(KubernetesCluster cluster, Terminal terminal, boolean deleteOldVolumes) {
  private static final Duration POLL = Duration.ofMillis(500);

  /// Returns the condition of this type if it has the given reason, and otherwise empty.
  static Optional<Condition> findConditionWithReason(
      StoreCluster resource, String type, Reason reason) {
    return KubernetesCluster.condition(resource, type)
        .filter(found -> found.reason().equals(reason.pascalCase()));
  }

  /// @param timeout the timeout, which excludes time spent at a prompt
  void await(Duration timeout) throws IOException, InterruptedException {
    String printed = "";
    for (long polls = timeout.dividedBy(POLL); ; polls--) {
      StoreCluster resource =
          Requests.getWithRetries(
              cluster.resourceClient(StoreCluster.class).withName(cluster.names().name()),
              "the StoreCluster was deleted.");
      if (isComplete(resource)) {
        printResult(resource);
        return;
      }
      Optional<Condition> kept =
          findConditionWithReason(resource, "Progressing", Reason.VOLUME_KEPT);
      String message =
          KubernetesCluster.condition(resource, "Progressing").map(Condition::message).orElse("");
      if (kept.isPresent()) {
        deleteOldPvcs(resource, message);
      } else if (!message.equals(printed)) {
        terminal.printProgress(message);
        printed = message;
      }
      if (polls <= 0) {
        throw new UserError(
            "not all members are back yet: %s. The operator continues. To keep waiting, run this"
                + " command again.",
            message);
      }
      Thread.sleep(POLL);
    }
  }

  private static boolean isComplete(StoreCluster resource) {
    StoreClusterStatus status = KubernetesCluster.status(resource);
    Integer wanted = resource.getSpec().wantedReplicas();
    return status.leader() != null
        && wanted.equals(status.votingMembers())
        && wanted.equals(status.readyReplicas());
  }

  private void printResult(StoreCluster resource) {
    StoreClusterStatus status = KubernetesCluster.status(resource);
    terminal
        .out()
        .printf(
            "Done: %s has %d healthy members.%n", cluster.displayName(), status.votingMembers());
    if (findConditionWithReason(resource, "DataLossPossible", Reason.QUORUM_RECOVERED)
        .isPresent()) {
      terminal
          .out()
          .printf(
              "Restart clients that cache data. Then acknowledge the possible data loss:%n  %s%n",
              cluster.names().acceptClusterIdCommand(Objects.requireNonNull(status.clusterId())));
    }
  }

  /// @param message the message of the `VolumeKept` condition, which names the PVC
  private void deleteOldPvcs(StoreCluster resource, String message) throws IOException {
    List<String> words = List.of(message.split("[\\s,;]+", -1));
    for (String pod : cluster.names().pods(resource.getSpec().wantedReplicas())) {
      String name = cluster.names().volume(pod);
      if (!words.contains(name)) {
        continue;
      }
      PersistentVolumeClaim pvc =
          cluster.resourceClient(PersistentVolumeClaim.class).withName(name).get();
      if (pvc != null && holdsOldData(resource, pvc)) {
        confirmPvcDeletion(name, pod);
        Pod user = cluster.resourceClient(Pod.class).withName(pod).get();
        delete(pvc);
        // Delete the pod too, because Kubernetes keeps a deleted PVC while a pod uses it.
        Optional.ofNullable(user).ifPresent(this::deleteIfPresent);
        terminal.printProgress("Deleted the PVC " + name);
      }
    }
  }

  /// Whether the PVC belongs to a member that is not in the cluster. The `VolumeKept` condition
  /// does not prove this, because it can refer to an earlier PVC of the same name.
  private static boolean holdsOldData(StoreCluster resource, PersistentVolumeClaim pvc) {
    String member = pvc.getMetadata().getAnnotations().get(ClusterNames.MEMBER_ID_ANNOTATION);
    return member != null
        && !pvc.isMarkedForDeletion()
        && Optional.ofNullable(KubernetesCluster.status(resource).members()).stream()
            .flatMap(List::stream)
            .noneMatch(present -> member.equals(present.memberId()));
  }

  private void confirmPvcDeletion(String pvc, String pod) throws IOException {
    String warning =
        "The PVC %s holds the data of a lost member, possibly with writes that the survivor lacks. It must be deleted before %s can join."
            .formatted(pvc, pod);
    if (deleteOldVolumes) {
      terminal.printProgress(warning);
    } else if (!terminal.tryConfirm(warning, pvc)) {
      throw new UserError(
          "the quorum is recovered, but %s cannot join because the PVC %s was kept. Save the data"
              + " that you need, then run: kubectl coxswain recover %s -n %s --delete-old-volumes",
          pod, pvc, cluster.names().name(), cluster.names().namespace());
    }
  }

  /// Deletes the pod of a deleted PVC. The operator does the same, so a pod that is already gone or
  /// replaced is not an error.
  private void deleteIfPresent(Pod pod) {
    try {
      delete(pod);
    } catch (KubernetesClientException failed) {
      if (failed.getCode() != HttpURLConnection.HTTP_NOT_FOUND
          && failed.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw failed;
      }
    }
  }

  /// Deletes the object with a UID precondition, which protects a newer object of the same name.
  private void delete(HasMetadata object) {
    cluster
        .client()
        .raw(
            "/api/v1/namespaces/%s/%s/%s"
                .formatted(
                    cluster.names().namespace(),
                    object.getPlural(),
                    object.getMetadata().getName()),
            "DELETE",
            new DeleteOptionsBuilder()
                .withNewPreconditions()
                .withUid(object.getMetadata().getUid())
                .endPreconditions()
                .build());
  }
}
