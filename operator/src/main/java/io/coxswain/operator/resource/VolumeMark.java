package io.coxswain.operator.resource;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.Transport;
import io.coxswain.operator.view.VolumeView;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What is to be written on a volume: whose data it holds.
///
/// @param transport what the member's ports accept; empty if that is unknown
/// @param goesWithTheCluster whether it is deleted with its StoreCluster
public record VolumeMark(
    VolumeView volume,
    MemberId memberId,
    MemberId clusterId,
    Optional<Transport> transport,
    boolean goesWithTheCluster) {
  /// Whether it stands there already.
  boolean isWritten() {
    return volume.goesWithTheCluster() == goesWithTheCluster
        && volume.transport().equals(transport)
        && volume.memberId().equals(Optional.of(memberId.toString()))
        && volume.clusterId().equals(Optional.of(clusterId.toString()));
  }

  /// The annotations to merge into the PVC.
  public Map<String, String> annotations() {
    Map<String, String> annotations = new TreeMap<>();
    annotations.put(ClusterNames.MEMBER_ID_ANNOTATION, memberId.toString());
    annotations.put(ClusterNames.CLUSTER_ID_ANNOTATION, clusterId.toString());
    transport.ifPresent(known -> annotations.put(ClusterNames.TRANSPORT_ANNOTATION, known.name()));
    return annotations;
  }
}
