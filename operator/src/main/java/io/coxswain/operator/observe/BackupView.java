package io.coxswain.operator.observe;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Optional;

/// One StoreBackup.
///
/// @param scheduledId the snapshot that the operator has made it for; empty: somebody asks for one by it
/// @param status as far as it can be understood
public record BackupView(
    ClusterNames cluster,
    String name,
    String uid,
    String resourceVersion,
    Optional<String> scheduledId,
    StoreBackupStatus status) {
  /// On those that the operator has made, with the snapshot's id.
  public static final String SCHEDULED_LABEL = "coxswain.dev/scheduled";

  /// Whether it waits for its snapshot.
  public boolean isOpen() {
    return status.phase() == null || status.phase() == StoreBackupStatus.Phase.PENDING;
  }

  static BackupView of(UntypedStoreBackup backup) {
    ObjectMeta metadata = backup.getMetadata();
    ObjectNode status = StoreClusterReader.object(backup.getStatus());
    StatusCheck.pruneBackup(status);
    return new BackupView(
        new ClusterNames(
            metadata.getNamespace(),
            StoreClusterReader.object(backup.getSpec()).path("cluster").asText()),
        metadata.getName(),
        metadata.getUid(),
        metadata.getResourceVersion(),
        Views.entry(metadata.getLabels(), SCHEDULED_LABEL),
        StoreClusterReader.JSON.convertValue(status, StoreBackupStatus.class));
  }
}
