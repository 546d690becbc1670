package io.coxswain.operator.model;

import io.coxswain.crd.v1alpha1.StorageSpec;
import io.coxswain.crd.v1alpha1.StorageSpecBuilder;
import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.resource.VolumeMark;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.RetainedStatus;
import io.coxswain.operator.view.VolumeExpansion;
import io.coxswain.operator.view.VolumeSettings;
import io.coxswain.operator.view.VolumeView;
import io.coxswain.operator.view.VolumeViewBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The storage provider of a [ModelCluster], and the controllers that manage its PVCs.
public final class ModelStorage {
  /// The UID of a StoreCluster that was deleted.
  public static final String EARLIER_UID = "uid-of-an-earlier-one";

  /// Whether the StorageClass allows expansion.
  public boolean expandable = true;

  /// Whether new PVCs stay unbound until [#provision()].
  public boolean provisionsLate;

  public final ModelResizer resizer;

  /// The labels of `spec.storage`.
  public @Nullable Map<String, String> labels;

  Optional<String> templateSettings = Optional.empty();

  /// The UIDs of the PVCs to which a member has written.
  final Set<String> written = new HashSet<>();

  /// When a person last deleted a PVC.
  long lastDeletedMillis;

  private final ModelCluster cluster;
  private int created;

  ModelStorage(ModelCluster cluster) {
    this.cluster = cluster;
    this.resizer = new ModelResizer(cluster);
  }

  /// The PVC of a pod.
  public Optional<VolumeView> of(String pod) {
    return Optional.ofNullable(cluster.volumes.get(cluster.names.volume(pod)));
  }

  /// A PVC as the StatefulSet controller creates it.
  public VolumeView volume(String pod, @Nullable String ownerUid, long bytes) {
    String storageClass = cluster.setStorage.storageClassName();
    return new VolumeView(
        cluster.names.volume(pod),
        "uid-of-volume-" + pod + "-" + ++created,
        pod,
        Optional.ofNullable(ownerUid),
        List.of(),
        List.of(),
        ownerUid == null,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        cluster.setVolumesFrom,
        Optional.of(Objects.requireNonNullElse(storageClass, "standard")),
        bytes,
        provisionsLate || ModelCluster.NO_SUCH_CLASS.equals(storageClass) ? 0 : bytes,
        VolumeExpansion.NONE,
        cluster.nodes.placeFor(pod),
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        RetainedStatus.NONE,
        false,
        templateSettings);
  }

  /// Changes the size of a PVC behind the operator's back.
  public void resize(String pod, String requested, String capacity) {
    change(
        of(pod).orElseThrow(),
        volume -> {
          volume.madeFrom(Optional.empty());
          volume.requestedBytes(ByteSize.parse(requested));
          volume.capacityBytes(ByteSize.parse(capacity));
        });
  }

  /// `kubectl delete pvc --wait=false`.
  public void deleteByHand(String pod) {
    lastDeletedMillis = cluster.upMillis;
    change(of(pod).orElseThrow(), volume -> volume.deletedAt(Optional.of(cluster.now())));
  }

  /// The runbook's "Keep the volume": the pod restarts, and its volume is bound to a new PVC.
  public void keepVolume(String pod) {
    change(of(pod).orElseThrow(), volume -> volume.deletedAt(Optional.empty()));
    cluster.deletePod(pod);
  }

  /// Whether a member's data is on a PVC that exists only as long as its pod.
  boolean isTerminating(String pod) {
    return cluster.member(pod).isPresent() && isWritten(pod) && of(pod).orElseThrow().isDeleting();
  }

  boolean isAnyTerminating() {
    return cluster.members.stream().anyMatch(member -> isTerminating(member.pod));
  }

  /// Until the operator has seen a leader, it has not recorded the members and their transport on the PVCs.
  boolean isAnyMarked() {
    return cluster.volumes.values().stream().anyMatch(volume -> volume.memberId().isPresent());
  }

  /// A backup tool has recreated every PVC with its metadata, and is still filling the volumes.
  public void unbind() {
    changeAll(volume -> volume.capacityBytes(0));
  }

  /// A backup tool recreates a pod's PVC with its metadata and data.
  public void restore(String pod) {
    String uid = "uid-of-restored-volume-" + pod + "-" + ++created;
    written.add(uid);
    change(of(pod).orElseThrow(), volume -> volume.uid(uid));
  }

  /// Removes the operator's labels from a pod's PVC.
  public void unlabel(String pod) {
    change(
        of(pod).orElseThrow(),
        volume -> {
          volume.ownerUid(Optional.empty());
          volume.foreign(true);
        });
  }

  /// Binds every PVC.
  public void provision() {
    provisionsLate = false;
    changeAll(volume -> volume.capacityBytes(volume.requestedBytes()));
  }

  /// Puts the data of another cluster on a pod's volume.
  public void markOfAnother(String pod, MemberId clusterId) {
    mark(
        new VolumeMark(
            of(pod).orElseThrow(),
            new MemberId(0xb0),
            clusterId,
            Optional.empty(),
            false,
            RetainedStatus.NONE));
  }

  /// As if the operator had not yet recorded the member on its PVC.
  public void unmark(String pod) {
    change(
        of(pod).orElseThrow(),
        volume -> {
          volume.memberId(Optional.empty());
          volume.clusterId(Optional.empty());
        });
  }

  /// Records on a PVC whose data it holds.
  boolean mark(VolumeMark mark) {
    return change(
        mark.volume(),
        volume -> {
          volume.memberId(Optional.of(mark.memberId().toString()));
          volume.clusterId(Optional.of(mark.clusterId().toString()));
          volume.markedUid(Optional.of(volume.uid()));
          volume.transport(mark.transport());
          volume.retained(mark.retained());
          volume.deletedWithCluster(mark.deletedWithCluster());
        });
  }

  /// Leaves all PVCs to a StoreCluster that was deleted.
  void disown() {
    changeAll(volume -> volume.ownerUid(volume.ownerUid().map(_ -> EARLIER_UID)));
  }

  /// Removes the Terminating PVCs that no pod uses.
  void release() {
    cluster.members.stream()
        .map(member -> member.pod)
        .filter(pod -> isTerminating(pod) && !isInUse(pod))
        .forEach(cluster.lost::empty);
    cluster.volumes.values().removeIf(volume -> volume.isDeleting() && !isInUse(volume.pod()));
  }

  /// PVC protection counts every scheduled pod, also a restore pod that has completed.
  private boolean isInUse(String pod) {
    return cluster.pods.containsKey(pod)
        || (pod.equals(cluster.names.pod(0)) && cluster.helpers.restorePod().isPresent());
  }

  /// The StatefulSet controller creates a pod's PVC if it is missing.
  public void claim(String pod) {
    cluster.volumes.computeIfAbsent(
        cluster.names.volume(pod),
        _ -> volume(pod, cluster.uid, ByteSize.parse(cluster.setStorage.size())));
  }

  /// Whether a member has written to a pod's PVC.
  boolean isWritten(String pod) {
    return of(pod).filter(volume -> written.contains(volume.uid())).isPresent();
  }

  /// How many voters have their data, whether they run or not.
  long fullCopies() {
    return cluster.voters().stream()
        .filter(voter -> voter.elsewhere || of(voter.pod).isPresent())
        .filter(voter -> !cluster.lost.isDamaged(voter.pod))
        .count();
  }

  /// The PVC as it is now, if it has the UID of the one that was seen.
  public Optional<VolumeView> present(VolumeView seen) {
    return of(seen.pod()).filter(present -> present.uid().equals(seen.uid()));
  }

  /// A patch with the PVC's UID as its precondition. Returns whether it was applied.
  boolean change(VolumeView seen, Consumer<VolumeViewBuilder> change) {
    Optional<VolumeView> present = present(seen);
    present.ifPresent(volume -> cluster.volumes.put(volume.name(), volume.with(change)));
    return present.isPresent();
  }

  private void changeAll(Consumer<VolumeViewBuilder> change) {
    cluster.volumes.replaceAll((_, volume) -> volume.with(change));
  }

  void setClaimTemplate(PersistentVolumeClaim claim) {
    String size = String.valueOf(claim.getSpec().getResources().getRequests().get("storage"));
    cluster.setStorage =
        StorageSpecBuilder.builder()
            .size(size)
            .storageClassName(claim.getSpec().getStorageClassName())
            .build();
    Map<String, String> annotations = claim.getMetadata().getAnnotations();
    cluster.setVolumesFrom = Optional.ofNullable(annotations.get(ClusterNames.VOLUMES_ANNOTATION));
    templateSettings =
        Optional.ofNullable(annotations.get(ClusterNames.VOLUME_SETTINGS_ANNOTATION));
  }

  StorageSpec spec() {
    return StorageSpecBuilder.builder()
        .size(cluster.storage)
        .storageClassName(cluster.storageClass)
        .adoptExisting(cluster.adoptExisting)
        .retention(cluster.retention)
        .adoptAsNewCluster(cluster.copies.asNewCluster)
        .labels(labels)
        .build();
  }

  boolean applySettings(VolumeView volume, StorageSpec spec) {
    return change(volume, changed -> changed.settings(VolumeSettings.of(spec).summary()));
  }
}
