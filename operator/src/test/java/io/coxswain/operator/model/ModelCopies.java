package io.coxswain.operator.model;

import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.PodView;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A [ModelCluster] whose volumes were copied from another namespace.
public final class ModelCopies {

  /// The value of `spec.storage.adoptAsNewCluster`.
  public @Nullable Boolean asNewCluster;

  private final ModelCluster cluster;

  /// The StoreCluster that the peer URLs in the data name; empty for this one.
  private Optional<ClusterNames> original = Optional.empty();

  /// The UIDs of the pods that a backup tool has started.
  private final Set<String> copiedPods = new HashSet<>();

  /// The UIDs of the pods that the copied StatefulSet has created. No operator can isolate them.
  private final Set<String> podsOfCopiedSet = new HashSet<>();

  /// When the cluster was last copied. Earlier observations are of the original.
  long copiedMillis;

  ModelCopies(ModelCluster cluster) {
    this.cluster = cluster;
  }

  /// From now on, the model is a copy of the PVCs and Secrets, with a StoreCluster that has no status.
  public void copyVolumes() {
    cluster.deleteAndApplyAgain();
    becomeCopy();
  }

  /// Like [#copyVolumes], but the StatefulSet and its pods are copied too.
  public void copyNamespace() {
    cluster.deleteAloneAndApplyAgain();
    becomeCopy();
    cluster.pods.values().forEach(pod -> copiedPods.add(pod.uid()));
  }

  private void becomeCopy() {
    original = Optional.of(new ClusterNames("production", cluster.names.name()));
    copiedMillis = cluster.upMillis;
  }

  public boolean isCopy() {
    return original.isPresent();
  }

  ClusterNames home() {
    return original.orElse(cluster.names);
  }

  /// A restore writes this StoreCluster's peer URL.
  void becomeOwn() {
    original = Optional.empty();
  }

  boolean isCopiedPod(ModelPod pod) {
    return copiedPods.contains(pod.uid());
  }

  boolean mayServe(PodView pod) {
    return !isCopy() && !pod.copied() && !pod.template().isIsolated();
  }

  long connectedVoters() {
    return cluster.voters().stream().filter(voter -> voter.up && reachesPeers(voter)).count();
  }

  boolean reachesPeers(ModelMember member) {
    return cluster.voters().size() == 1 || !isIsolated(member.pod);
  }

  boolean isIsolated(String name) {
    ModelPod pod = cluster.pods.get(name);
    return pod != null && pod.template().isIsolated();
  }

  void demandIsolation() {
    if (cluster.objects.containsKey(ModelCluster.SET)) {
      cluster.pods.values().forEach(pod -> podsOfCopiedSet.add(pod.uid()));
    }
    cluster.pods.forEach((name, pod) -> {
      if (isCopy()
          && cluster.runs(name)
          && !pod.template().isIsolated()
          && !isCopiedPod(pod)
          && !podsOfCopiedSet.contains(pod.uid())
          && cluster.member(name).filter(member -> member.started).isPresent()) {
        cluster.acts.crimes.add("let the copy on %s contact the original".formatted(name));
      }
    });
  }
}
