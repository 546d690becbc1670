package io.coxswain.operator.model;

import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.VolumeView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Quorums that were lost for good, and members that start after one was given up.
public final class ModelRecovery {
  private final ModelCluster cluster;

  /// The UIDs of pods whose members don't start from their data.
  private final Set<String> away = new HashSet<>();

  /// The UIDs of pods whose containers run.
  private final Set<String> running = new HashSet<>();

  /// Members that were still there when another one went on alone.
  private final List<String> rivals = new ArrayList<>();

  ModelRecovery(ModelCluster cluster) {
    this.cluster = cluster;
  }

  /// One survivor goes on alone, as another cluster. A learner votes from then on.
  public void by(String survivor) {
    cluster.members.removeIf(member -> !member.pod.equals(survivor));
    cluster.require(survivor).learner = false;
    cluster.clusterId = new MemberId(cluster.clusterId.value() + 1);
    cluster.leader = Optional.of(cluster.require(survivor).id);
    cluster.membershipIndex++;
    cluster.term++;
  }

  /// Each container that starts reads who goes on alone.
  void startContainers() {
    for (Map.Entry<String, ModelPod> pod : List.copyOf(cluster.pods.entrySet())) {
      String uid = pod.getValue().uid();
      if (!cluster.runs(pod.getKey())) {
        running.remove(uid);
      } else if (running.add(uid)) {
        start(pod.getKey(), uid);
      } else if (cluster.member(pod.getKey()).isEmpty()) {
        // Without a member it exits at every start, and then reads the ConfigMap again.
        var _ = cluster.helpers.startsFromRestore(pod.getKey());
      }
    }
  }

  private boolean hasStarted(ModelMember member) {
    return Optional.ofNullable(cluster.pods.get(member.pod))
        .filter(pod -> cluster.runs(member.pod) && running.contains(pod.uid()))
        .isPresent();
  }

  /// A member reads who goes on alone, as the store's `--quorum-survivors` has it.
  private void start(String pod, String uid) {
    List<String> survivors =
        List.of(cluster.membersConfig.getOrDefault("quorum-survivors", "").split(",", -1));
    Optional<String> data =
        Optional.ofNullable(cluster.volumes.get(cluster.names.volume(pod)))
            .flatMap(VolumeView::clusterId)
            // The operator may not have marked the claim yet; the member knows what is in its
            // directory.
            .or(() ->
                cluster
                    .member(pod)
                    .filter(member -> member.started)
                    .map(_ -> cluster.clusterId.toString()));
    if (cluster.helpers.startsFromRestore(pod)) {
      return;
    }
    boolean goesOn = data.filter(id -> survivors.contains(id + "=" + pod)).isPresent();
    boolean lost =
        data.filter(id -> survivors.stream().anyMatch(one -> one.startsWith(id + "="))).isPresent();
    if (goesOn && data.equals(Optional.of(cluster.clusterId.toString()))) {
      cluster.members.stream()
          .filter(member -> !member.pod.equals(pod) && member.up && hasStarted(member))
          .filter(member -> !cluster.copies.isIsolated(member.pod))
          // A learner that has not joined has no data to serve, and no vote.
          .filter(member -> member.started || !member.learner)
          .forEach(member -> rivals.add("let %s run on beside %s".formatted(member.pod, pod)));
      by(pod);
    } else if (lost && !goesOn) {
      away.add(uid);
      cluster.member(pod).ifPresent(member -> member.up = false);
    }
  }

  List<String> rivals() {
    return rivals;
  }

  boolean isAway(ModelPod pod) {
    return away.contains(pod.uid());
  }
}
