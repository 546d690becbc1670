package io.coxswain.operator.model;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.view.ObjectView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Deletes the StoreCluster of a [ModelCluster], and applies it again without its status.
final class ModelDeletion {
  /// Whether the status was lost while `spec.standby` was set. The operator then keeps all users, because they may be inherited.
  boolean lostStatusOfAPair;

  private final ModelCluster cluster;

  ModelDeletion(ModelCluster cluster) {
    this.cluster = cluster;
  }

  void cascadeAndApplyAgain() {
    cluster.disks.disown();
    cluster.members.forEach(member -> member.up = false);
    cluster.leader = Optional.empty();
    cluster.pods.clear();
    cluster.podReady.clear();
    cluster
        .objects
        .values()
        .removeIf(object -> !object.orphan() || !object.kind().equals("Secret"));
    cluster
        .secrets
        .keySet()
        .removeIf(name -> !cluster.objects.containsKey(new ObjectView.Key("Secret", name)));
    cluster.objects.replaceAll((key, _) -> orphan(key));
    cluster.setReplicas = Optional.empty();
    cluster.orphaned = false;
    cluster.setMadeFrom = Optional.empty();
    cluster.genesis = Optional.empty();
    cluster.membersConfig = Map.of();
    cluster.minAvailable = 0;
    applyAgain();
  }

  void orphanAndApplyAgain() {
    cluster.disks.disown();
    Stream.concat(
            cluster.objects.keySet().stream(),
            cluster.setReplicas.map(_ -> ModelCluster.SET).stream())
        .toList()
        .forEach(key -> cluster.objects.put(key, orphan(key)));
    applyAgain();
  }

  private void applyAgain() {
    lostStatusOfAPair |= cluster.helpers.standby != null;
    cluster.status = StoreClusterStatus.UNWRITTEN;
    cluster.restartOperator();
    cluster.setVersion++;
  }

  private ObjectView orphan(ObjectView.Key key) {
    Optional<String> label =
        Optional.of(ModelStorage.EARLIER_UID).filter(_ -> key.kind().equals("Secret"));
    return new ObjectView(
        key.kind(),
        key.name(),
        "uid-of-" + key.name(),
        "rv-" + cluster.nextId++,
        label,
        true,
        Optional.empty(),
        List.of());
  }
}
