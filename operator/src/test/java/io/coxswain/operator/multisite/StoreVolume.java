package io.coxswain.operator.multisite;

import io.coxswain.operator.resource.VolumeMark;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.VolumeExpansion;
import io.coxswain.operator.view.VolumeView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A PVC and its data.
final class StoreVolume {
  final String pod;
  final String uid;
  Optional<StoreMember> data = Optional.empty();
  Optional<VolumeMark> mark = Optional.empty();
  List<String> succeededTasks = List.of();
  Optional<Instant> deletedAt = Optional.empty();
  private final ModelSite site;
  private final StatefulSetView set;

  StoreVolume(ModelSite site, String pod, StatefulSetView set) {
    this.site = site;
    this.pod = pod;
    this.uid = "volume-" + site.world.nextId();
    this.set = set;
  }

  VolumeView view() {
    return new VolumeView(
        site.names.volume(pod),
        uid,
        pod,
        Optional.of(site.uid),
        List.of(),
        succeededTasks,
        false,
        mark.map(found -> found.memberId().toString()),
        mark.map(found -> found.clusterId().toString()),
        mark.flatMap(VolumeMark::transport),
        set.volumesFrom(),
        Optional.of("standard"),
        set.volumeBytes(),
        set.volumeBytes(),
        VolumeExpansion.NONE,
        Optional.empty(),
        mark.filter(VolumeMark::deletedWithCluster).isPresent(),
        deletedAt);
  }
}
