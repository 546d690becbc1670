package io.coxswain.operator.view;

import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import java.util.Optional;

/// One StoreBackup.
///
/// @param scheduledId the ID of the scheduled snapshot for which the operator created this
///     resource; empty if a user created it to request a snapshot
/// @param status the part of the status that could be parsed
public record BackupView(
    ClusterNames cluster,
    String name,
    String uid,
    String resourceVersion,
    Optional<String> scheduledId,
    StoreBackupStatus status) {
  /// The label on StoreBackups that the operator created. Its value is the snapshot ID.
  public static final String SCHEDULED_LABEL = "coxswain.dev/scheduled";

  /// Whether the snapshot has yet to be taken.
  public boolean isPending() {
    return status.phase() == null || status.phase() == StoreBackupStatus.Phase.PENDING;
  }
}
