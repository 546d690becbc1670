package io.coxswain.operator.view;

import java.time.Instant;
import java.util.Optional;

/// The progress of a PVC's expansion, from its annotations and its status.
///
/// @param requestedAt when the operator requested it; empty if that was not recorded
/// @param podUid the pod that used the PVC at that time
/// @param fileSystemPendingSince since when the condition `FileSystemResizePending` is true
/// @param infeasible whether the storage provider has rejected the size permanently
/// @param error the provider's last error message
public record VolumeExpansion(
    Optional<Instant> requestedAt,
    Optional<String> podUid,
    Optional<Instant> fileSystemPendingSince,
    boolean infeasible,
    Optional<String> error) {

  /// The PVC was never expanded.
  public static final VolumeExpansion NONE =
      new VolumeExpansion(
          Optional.empty(), Optional.empty(), Optional.empty(), false, Optional.empty());
}
