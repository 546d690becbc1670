package io.coxswain.operator.model;

import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.VolumeView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Volumes of a [ModelCluster] whose data are gone.
public final class LostVolumes {
  /// How often the kubelet has restarted each container that cannot start.
  public int restarts = 5;

  private final ModelCluster cluster;

  /// The UIDs of those from which no member can start again.
  private final Set<String> damaged = new HashSet<>();

  /// Fresh volumes, with the member that finds nothing there.
  private final Map<String, MemberId> emptied = new HashMap<>();

  /// The pods whose container is in the middle of another attempt to start, by name, with their UIDs.
  private final Map<String, String> attempts = new HashMap<>();

  private String lastWords =
      "exit code 1: a record can't be used. Keep the directory. [LOG_DAMAGED]";

  LostVolumes(ModelCluster cluster) {
    this.cluster = cluster;
  }

  /// Whether the data on a pod's volume is lost.
  public boolean isDamaged(String pod) {
    return Optional.ofNullable(cluster.volumes.get(cluster.names.volume(pod)))
            .filter(volume -> damaged.contains(volume.uid()))
            .isPresent()
        || isEmptied(pod);
  }

  /// The disk of a pod's volume changes what was written.
  public void damage(String pod) {
    Optional.ofNullable(cluster.volumes.get(cluster.names.volume(pod)))
        .ifPresent(volume -> damaged.add(volume.uid()));
    cluster.member(pod).ifPresent(member -> member.up = false);
  }

  /// A pod's member exits at a Raft log entry, at every start from this volume.
  public void failToApply(String pod) {
    damage(pod);
    lastWords =
        "exit code 1: Raft log entry 42 of term 3 (txn) cannot be applied, because applying it"
            + " raised X. [APPLY_FAILED]";
  }

  /// A pod's member exits with this code at every start from this volume.
  public void exitWith(String pod, String code) {
    damage(pod);
    lastWords = "exit code 1: This member cannot start. [%s]".formatted(code);
  }

  /// A pod's volume is an older copy of its member's data.
  public void revert(String pod) {
    damage(pod);
    lastWords = "exit code 1: This member's data directory was reverted. [DATA_REVERTED]";
  }

  /// The termination message of a member with a damaged volume.
  String lastWords() {
    return lastWords;
  }

  /// A restore puts other data on the PVC with this UID.
  void replaceData(String uid) {
    damaged.remove(uid);
    emptied.remove(uid);
  }

  /// Somebody deletes the volume of a pod, which comes back with a fresh one. Its member can't start from that, but another one can.
  public void empty(String pod) {
    VolumeView fresh =
        cluster.disks.volume(pod, ModelCluster.UID, ByteSize.parse(cluster.setStorage.size()));
    cluster.volumes.put(fresh.name(), fresh);
    cluster
        .member(pod)
        .ifPresent(member -> {
          member.up = false;
          emptied.put(fresh.uid(), member.id);
        });
  }

  /// The kubelet starts a container that cannot start, and it runs until [#endAttempts()].
  public void beginAttempt(String pod) {
    attempts.put(pod, Objects.requireNonNull(cluster.pods.get(pod)).uid());
  }

  public void endAttempts() {
    attempts.clear();
  }

  boolean isAttempting(String pod) {
    return attempts.containsKey(pod);
  }

  /// A pod that was recreated during an attempt has not been restarted yet.
  int restartsOf(String pod, String uid) {
    return attempts.getOrDefault(pod, uid).equals(uid) ? restarts : 0;
  }

  /// Whether the member of a pod has been given a fresh volume.
  boolean isEmptied(String pod) {
    return Optional.ofNullable(cluster.volumes.get(cluster.names.volume(pod)))
        .map(volume -> emptied.get(volume.uid()))
        .filter(
            missing -> cluster.member(pod).filter(member -> member.id.equals(missing)).isPresent())
        .isPresent();
  }
}
