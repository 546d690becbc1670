package io.coxswain.operator.resource;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.RetainedStatus;
import io.coxswain.operator.view.Transport;
import io.coxswain.operator.view.VolumeView;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The desired metadata of a PVC, which records whose data it holds.
///
/// @param transport what the member's ports accept; empty if unknown
/// @param deletedWithCluster whether the PVC is deleted with its StoreCluster
public record VolumeMark(
    VolumeView volume,
    MemberId memberId,
    MemberId clusterId,
    Optional<Transport> transport,
    boolean deletedWithCluster,
    RetainedStatus retained) {
  /// Whether the PVC already has this metadata.
  boolean isWritten() {
    return volume.deletedWithCluster() == deletedWithCluster
        && volume.transport().equals(transport)
        && volume.retained().equals(retained)
        && volume.markedUid().equals(Optional.of(volume.uid()))
        && volume.memberId().equals(Optional.of(memberId.toString()))
        && volume.clusterId().equals(Optional.of(clusterId.toString()));
  }

  /// The annotations to merge into the PVC. A null removes one.
  public Map<String, @Nullable String> annotations() {
    Map<String, @Nullable String> annotations = new TreeMap<>();
    annotations.put(
        ClusterNames.DEFAULT_VERSION_ANNOTATION, retained.defaultVersion().orElse(null));
    annotations.put(ClusterNames.PAIRED_ANNOTATION, retained.paired() ? "true" : null);
    annotations.put(ClusterNames.VOLUME_UID_ANNOTATION, volume.uid());
    annotations.put(ClusterNames.MEMBER_ID_ANNOTATION, memberId.toString());
    annotations.put(ClusterNames.CLUSTER_ID_ANNOTATION, clusterId.toString());
    annotations.put(ClusterNames.PEER_TRANSPORT_ANNOTATION, null);
    transport.map(Transport::annotations).ifPresent(annotations::putAll);
    return annotations;
  }
}
