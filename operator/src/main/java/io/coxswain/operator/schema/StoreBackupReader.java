package io.coxswain.operator.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import io.coxswain.operator.view.BackupView;
import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Optional;

/// Converts an unvalidated StoreBackup to its view, dropping the status fields that break the schema.
public final class StoreBackupReader {
  private StoreBackupReader() {}

  public static BackupView view(UntypedStoreBackup backup) {
    ObjectMeta metadata = backup.getMetadata();
    ObjectNode status = StoreClusterReader.copyObject(backup.getStatus());
    StatusCheck.pruneBackup(status);
    return new BackupView(
        new ClusterNames(
            metadata.getNamespace(),
            StoreClusterReader.copyObject(backup.getSpec()).path("cluster").asText()),
        metadata.getName(),
        metadata.getUid(),
        metadata.getResourceVersion(),
        Optional.ofNullable(metadata.getLabels())
            .map(labels -> labels.get(BackupView.SCHEDULED_LABEL)),
        StoreClusterReader.JSON.convertValue(status, StoreBackupStatus.class));
  }
}
