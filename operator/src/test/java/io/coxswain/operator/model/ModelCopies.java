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

  ModelCopies(ModelCluster cluster) {
    this.cluster = cluster;
  }

  /// From now on, the model is a copy of the PVCs and Secrets, with a StoreCluster that has no status.
  public void copyVolumes() {
    cluster.deleteAndApplyAgain();
    original = Optional.of(new ClusterNames("production", cluster.names.name()));
  }

  /// Like [#copyVolumes], but the StatefulSet and its pods are copied too.
  public void copyNamespace() {
    cluster.deleteAloneAndApplyAgain();
    original = Optional.of(new ClusterNames("production", cluster.names.name()));
    cluster.pods.values().forEach(pod -> copiedPods.add(pod.uid()));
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
    cluster.pods.forEach((name, pod) -> {
      if (isCopy()
          && cluster.runs(name)
          && !pod.template().isIsolated()
          && !isCopiedPod(pod)
          && cluster.member(name).filter(member -> member.started).isPresent()) {
        cluster.acts.crimes.add("let the copy on %s contact the original".formatted(name));
      }
    });
  }
}
