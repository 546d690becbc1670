package io.coxswain.operator.view;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A PVC whose name belongs to this cluster.
///
/// @param pod the pod that mounts it
/// @param ownerUid the UID of the StoreCluster it was created for; empty if the label is missing
/// @param previousOwnerUids the earlier StoreClusters from which it was adopted
/// @param succeededTasks the lines of [ClusterNames#SUCCEEDED_TASKS_ANNOTATION]
/// @param foreign whether it lacks the operator's labels, and so belongs to another program
/// @param memberId the member whose data it holds; empty until a member has joined
/// @param clusterId that member's cluster ID
/// @param markedUid the UID that the PVC had when it was annotated with that member
/// @param transport what that member's ports accepted when it last ran; empty if not recorded
/// @param madeFrom a fingerprint of the storage spec it was created from; empty if an older
///     operator created it
/// @param storageClass its storage class; empty until one is assigned
/// @param requestedBytes the requested size
/// @param capacityBytes the actual size; 0 until it is bound
/// @param expansion the progress of its last expansion
/// @param place its volume's node affinity; empty if there is none or it is unknown
/// @param deletedWithCluster whether it is garbage-collected with a StoreCluster
/// @param deletedAt when its deletion was requested; empty unless it is Terminating
/// @param differingMemberId the value of [ClusterNames#DATA_DIFFERS_ANNOTATION]
/// @param origin present from its adoption until its data is known to belong to this StoreCluster
/// @param retained the facts of the status that it records
/// @param prefilled whether it names a snapshot, a PVC or an existing volume as its source
/// @param settings the [VolumeSettings#summary()] that it last got
@RecordBuilder
public record VolumeView(
    String name,
    String uid,
    String pod,
    Optional<String> ownerUid,
    List<String> previousOwnerUids,
    List<String> succeededTasks,
    boolean foreign,
    Optional<String> memberId,
    Optional<String> clusterId,
    Optional<String> markedUid,
    Optional<Transport> transport,
    Optional<String> madeFrom,
    Optional<String> storageClass,
    long requestedBytes,
    long capacityBytes,
    VolumeExpansion expansion,
    Optional<VolumePlace> place,
    boolean deletedWithCluster,
    Optional<Instant> deletedAt,
    Optional<String> differingMemberId,
    Optional<VolumeOrigin> origin,
    RetainedStatus retained,
    boolean prefilled,
    Optional<String> settings)
    implements VolumeViewBuilder.With {
  /// The previous owner of a PVC that no StoreCluster created.
  private static final String NO_OWNER = "unknown";

  public VolumeView {
    previousOwnerUids = List.copyOf(previousOwnerUids);
    succeededTasks = List.copyOf(succeededTasks);
  }

  public boolean isBound() {
    return capacityBytes > 0;
  }

  /// Whether the PVC is bound, has a source or is annotated with a member ID. A PVC that was
  /// restored stays unbound until its volume is filled or a pod uses it.
  public boolean mayHoldData() {
    return isBound() || prefilled || memberId.isPresent();
  }

  /// The member whose data differed from the majority's, if the PVC still holds that member. A
  /// restore puts another member on the first PVC.
  public Optional<String> differingMember() {
    return differingMemberId.filter(id -> memberId.orElse(id).equals(id));
  }

  /// Whether the PVC is Terminating.
  public boolean isDeleting() {
    return deletedAt.isPresent();
  }

  /// Whether the StoreCluster with this UID owns the PVC, or owned it before an adoption.
  public boolean wasEverOwnedBy(String clusterUid) {
    return ownerUid.equals(Optional.of(clusterUid)) || previousOwnerUids.contains(clusterUid);
  }

  /// Whether the PVC was adopted, and no StoreCluster had created it.
  public boolean wasProvidedByUser() {
    return previousOwnerUids.contains(NO_OWNER);
  }

  /// Whether the PVC was recreated before its adoption, and its data has not been checked since.
  public boolean isRestored() {
    return origin.equals(Optional.of(VolumeOrigin.RESTORED));
  }

  /// The origin to record when another StoreCluster adopts this PVC; empty for a PVC without data.
  public Optional<VolumeOrigin> originAfterAdoption() {
    boolean restored =
        isRestored() || markedUid.map(marked -> !marked.equals(uid)).orElse(ownerUid.isEmpty());
    return Optional.of(restored ? VolumeOrigin.RESTORED : VolumeOrigin.UNKNOWN)
        .filter(_ -> mayHoldData());
  }

  /// The previous owners' UIDs to record when another StoreCluster adopts this PVC. None are
  /// recorded for a PVC without data.
  public List<String> ownersAfterAdoption() {
    return mayHoldData()
        ? Stream.concat(previousOwnerUids.stream(), Stream.of(ownerUid.orElse(NO_OWNER))).toList()
        : List.of();
  }
}
