package io.coxswain.operator.model;

import io.coxswain.operator.view.Transport;
import io.coxswain.operator.view.VolumeExpansion;
import io.coxswain.operator.view.VolumeView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A mutable copy of a [VolumeView].
final class ChangedVolume {
  Optional<String> ownerUid;
  List<String> previousOwnerUids;
  List<String> succeededTasks;
  boolean foreign;
  Optional<String> memberId;
  Optional<String> clusterId;
  Optional<Transport> transport;
  Optional<String> madeFrom;
  long requestedBytes;
  long capacityBytes;
  VolumeExpansion expansion;
  boolean goesWithTheCluster;
  Optional<Instant> deletedAt;

  private ChangedVolume(VolumeView volume) {
    ownerUid = volume.ownerUid();
    previousOwnerUids = volume.previousOwnerUids();
    succeededTasks = volume.succeededTasks();
    foreign = volume.foreign();
    memberId = volume.memberId();
    clusterId = volume.clusterId();
    transport = volume.transport();
    madeFrom = volume.madeFrom();
    requestedBytes = volume.requestedBytes();
    capacityBytes = volume.capacityBytes();
    expansion = volume.expansion();
    goesWithTheCluster = volume.deletedWithCluster();
    deletedAt = volume.deletedAt();
  }

  /// The same PVC after a change.
  static VolumeView of(VolumeView volume, Consumer<ChangedVolume> change) {
    ChangedVolume copy = new ChangedVolume(volume);
    change.accept(copy);
    return new VolumeView(
        volume.name(),
        volume.uid(),
        volume.pod(),
        copy.ownerUid,
        copy.previousOwnerUids,
        copy.succeededTasks,
        copy.foreign,
        copy.memberId,
        copy.clusterId,
        copy.transport,
        copy.madeFrom,
        volume.storageClass(),
        copy.requestedBytes,
        copy.capacityBytes,
        copy.expansion,
        volume.place(),
        copy.goesWithTheCluster,
        copy.deletedAt);
  }
}
