package io.coxswain.operator.observe;

import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.RetainedStatus;
import io.coxswain.operator.view.Transport;
import io.coxswain.operator.view.VolumeExpansion;
import io.coxswain.operator.view.VolumeOrigin;
import io.coxswain.operator.view.VolumePlace;
import io.coxswain.operator.view.VolumeView;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads a PVC into a [VolumeView].
final class VolumeViews {
  private static final String STORAGE = "storage";

  /// The terminal values of `status.allocatedResourceStatuses`. Kubernetes 1.31 renamed `Failed` to `Infeasible`.
  private static final Set<String> INFEASIBLE =
      Set.of(
          "ControllerResizeInfeasible",
          "NodeResizeInfeasible",
          "ControllerResizeFailed",
          "NodeResizeFailed");

  private static final Pattern VERSION = Pattern.compile("\\w[\\w.-]{0,63}");

  private VolumeViews() {}

  static VolumeView of(
      ClusterNames names, PersistentVolumeClaim claim, Optional<VolumePlace> place) {
    ObjectMeta metadata = claim.getMetadata();
    Optional<String> owner = Views.mapValue(metadata.getLabels(), ClusterNames.OWNER_UID_LABEL);
    return new VolumeView(
        metadata.getName(),
        metadata.getUid(),
        metadata.getName().substring(names.volume("").length()),
        owner,
        annotation(claim, ClusterNames.PREVIOUS_OWNERS_ANNOTATION)
            .filter(uids -> !uids.isEmpty())
            .map(uids -> List.of(uids.split(",", -1)))
            .orElse(List.of()),
        annotation(claim, ClusterNames.SUCCEEDED_TASKS_ANNOTATION).orElse("").lines().toList(),
        owner.isEmpty()
            && Views.mapValue(metadata.getLabels(), ClusterNames.CLUSTER_LABEL).isEmpty(),
        annotation(claim, ClusterNames.MEMBER_ID_ANNOTATION),
        annotation(claim, ClusterNames.CLUSTER_ID_ANNOTATION),
        annotation(claim, ClusterNames.VOLUME_UID_ANNOTATION),
        Transport.fromAnnotations(metadata.getAnnotations()),
        annotation(claim, ClusterNames.VOLUMES_ANNOTATION),
        Optional.ofNullable(claim.getSpec().getStorageClassName()),
        requestedBytes(claim.getSpec()),
        storageBytes(status(claim).map(PersistentVolumeClaimStatus::getCapacity)),
        expansion(claim),
        place,
        Optional.ofNullable(metadata.getOwnerReferences()).orElse(List.of()).stream()
            .anyMatch(
                reference -> reference.getKind().equals(HasMetadata.getKind(StoreCluster.class))),
        Optional.ofNullable(metadata.getDeletionTimestamp()).map(Instant::parse),
        annotation(claim, ClusterNames.DATA_DIFFERS_ANNOTATION),
        annotation(claim, ClusterNames.ORIGIN_ANNOTATION).map(VolumeOrigin::parse),
        new RetainedStatus(
            annotation(claim, ClusterNames.DEFAULT_VERSION_ANNOTATION)
                .filter(VERSION.asMatchPredicate()),
            annotation(claim, ClusterNames.PAIRED_ANNOTATION).equals(Optional.of("true"))),
        claim.getSpec().getDataSource() != null
            || claim.getSpec().getDataSourceRef() != null
            || !Objects.requireNonNullElse(claim.getSpec().getVolumeName(), "").isEmpty(),
        annotation(claim, ClusterNames.VOLUME_SETTINGS_ANNOTATION));
  }

  static long requestedBytes(PersistentVolumeClaimSpec claim) {
    return storageBytes(
        Optional.ofNullable(claim.getResources()).map(resources -> resources.getRequests()));
  }

  private static VolumeExpansion expansion(PersistentVolumeClaim claim) {
    return new VolumeExpansion(
        annotation(claim, ClusterNames.EXPANDED_AT_ANNOTATION).flatMap(VolumeViews::parseInstant),
        annotation(claim, ClusterNames.EXPANDED_POD_ANNOTATION),
        condition(claim, "FileSystemResizePending")
            .map(PersistentVolumeClaimCondition::getLastTransitionTime)
            .flatMap(VolumeViews::parseInstant),
        status(claim)
            .flatMap(status -> Views.mapValue(status.getAllocatedResourceStatuses(), STORAGE))
            .filter(INFEASIBLE::contains)
            .isPresent(),
        condition(claim, "ControllerResizeError")
            .or(() -> condition(claim, "NodeResizeError"))
            .map(PersistentVolumeClaimCondition::getMessage));
  }

  private static Optional<PersistentVolumeClaimCondition> condition(
      PersistentVolumeClaim claim, String type) {
    return status(claim).map(PersistentVolumeClaimStatus::getConditions).orElse(List.of()).stream()
        .filter(
            condition -> type.equals(condition.getType()) && "True".equals(condition.getStatus()))
        .findFirst();
  }

  private static Optional<PersistentVolumeClaimStatus> status(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getStatus());
  }

  private static Optional<String> annotation(PersistentVolumeClaim claim, String key) {
    return Views.mapValue(claim.getMetadata().getAnnotations(), key);
  }

  /// Anyone can edit an annotation, so text that is not a timestamp counts as absent.
  private static Optional<Instant> parseInstant(String text) {
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  private static long storageBytes(Optional<Map<String, Quantity>> amounts) {
    return amounts
        .flatMap(found -> Optional.ofNullable(found.get(STORAGE)))
        .map(quantity -> quantity.getNumericalAmount().longValue())
        .orElse(0L);
  }
}
