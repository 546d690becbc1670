package io.coxswain.operator.view;

import java.util.List;
import java.util.Optional;

/// How to treat a Secret left by an earlier StoreCluster of the same name. The CA or password in
/// the Secret goes with the earlier cluster's data, so the choice depends on what happened to that
/// cluster's volumes.
public enum RetainedSecret {
  /// Adopt the Secret, because the earlier cluster's volumes were adopted.
  ADOPT,
  /// Wait, because the earlier cluster's volumes exist and have not been adopted yet.
  AWAIT_VOLUMES,
  /// No earlier volume exists. A new cluster must not trust the clients of the old one, so it gets new Secrets.
  DISCARD,
  /// Let the user decide, because the Secret cannot be matched to the volumes.
  REFUSE;

  /// How to treat the object; empty if it is not a Secret left by an earlier StoreCluster.
  public static Optional<RetainedSecret> of(ClusterView view, ObjectView object) {
    return object.kind().equals("Secret") && object.orphan() && !view.owns(object)
        ? Optional.of(classify(view, object))
        : Optional.empty();
  }

  /// Whether an object is a retained Secret that gets this treatment.
  public boolean appliesTo(ClusterView view, ObjectView object) {
    return of(view, object).equals(Optional.of(this));
  }

  private static RetainedSecret classify(ClusterView view, ObjectView secret) {
    List<VolumeView> earlier =
        view.volumes().values().stream()
            .filter(volume -> volume.mayHoldData() && !volume.foreign())
            .filter(volume -> !view.owns(volume) || !volume.previousOwnerUids().isEmpty())
            .toList();
    if (earlier.isEmpty()) {
      return secret.ownerUid().isPresent() ? DISCARD : REFUSE;
    }
    // A Secret written by an older operator has no owner UID, so it matches every volume.
    List<VolumeView> matching =
        earlier.stream()
            .filter(volume -> secret.ownerUid().map(volume::wasEverOwnedBy).orElse(true))
            .toList();
    if (matching.isEmpty()) {
      return REFUSE;
    }
    return matching.stream().anyMatch(view::owns) ? ADOPT : AWAIT_VOLUMES;
  }
}
