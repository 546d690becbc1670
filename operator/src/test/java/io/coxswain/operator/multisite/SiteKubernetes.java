package io.coxswain.operator.multisite;

import com.google.common.collect.Maps;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.Workload;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.VolumeView;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The [Workload] of one site: its controllers, and pods whose members find each other over the
/// [Network].
final class SiteKubernetes implements Workload {
  private static final int DRAIN_RETRY_SECONDS = 5;

  final SortedMap<String, StorePod> pods = new TreeMap<>();

  /// The member whose data is on a PVC, by the UID of the PVC.
  final Map<String, StoreMember> data = new HashMap<>();

  int startSeconds = 3;

  /// The interval at which kubelets refresh mounted Secrets.
  int mountSeconds = 10;

  private final ModelSite site;
  private final ModelCluster cluster;

  SiteKubernetes(ModelSite site) {
    this.site = site;
    this.cluster = site.cluster;
  }

  SecretView peerSecret() {
    return Objects.requireNonNull(cluster.secrets.get(site.names.peerSecret()));
  }

  @Override
  public SortedMap<String, PodView> pods() {
    return new TreeMap<>(Maps.transformValues(pods, StorePod::view));
  }

  @Override
  public Map<String, NodeView> nodes() {
    return Maps.uniqueIndex(pods.values().stream().map(StorePod::node).toList(), NodeView::name);
  }

  @Override
  public StoreAdmin admin() {
    return new SiteAdmin(site);
  }

  @Override
  public void check(Step step, ClusterView view) {
    site.operator.lastStepAt = site.world.now;
    if (view.upMillis() < cluster.upMillis) {
      site.world.reached.add(RarePath.STEP_FROM_A_STALE_VIEW);
    }
    if (step instanceof Step.SetTimingPolicy
        || step instanceof Step.ChangeUsers
        || (step instanceof Step.UpdateSites update
            && !update
                .changed()
                .content()
                .getSettings()
                .equals(view.sites().record().orElseThrow().content().getSettings()))) {
      site.world.invariants.checkSharedSetting(site, site.operator.owner);
    }
  }

  private Optional<StorePod> present(PodView seen) {
    return Optional.ofNullable(pods.get(seen.name())).filter(pod -> pod.uid.equals(seen.uid()));
  }

  @Override
  public Outcome delete(PodView seen) {
    present(seen).ifPresent(StorePod::terminate);
    return present(seen).isPresent() ? new Outcome.Done() : new Outcome.NotDone("another pod");
  }

  @Override
  public Outcome delete(VolumeView seen) {
    if (cluster.disks.present(seen).isEmpty()) {
      return new Outcome.NotDone("it is another PVC");
    }
    Optional.ofNullable(data.get(seen.uid())).ifPresent(site.world.invariants::checkDeletion);
    cluster.disks.deleteByHand(seen.pod());
    return new Outcome.Done();
  }

  @Override
  public Outcome evict(PodView seen) {
    return present(seen).filter(this::evict).isPresent()
        ? new Outcome.Done()
        : new Outcome.NotDone("it is another pod, or the PodDisruptionBudget protects it");
  }

  /// The eviction API.
  boolean evict(StorePod pod) {
    boolean allowed =
        pod.isPending()
            || pod.isTerminating()
            || cluster.budget.map(spec -> allows(spec, pod)).orElse(true);
    if (allowed) {
      site.world.note(pod.name + " is evicted");
      pod.terminate();
    }
    return allowed;
  }

  private boolean allows(PodDisruptionBudgetSpec spec, StorePod pod) {
    int desired = spec.getMinAvailable().getIntVal();
    long healthy = pods.values().stream().filter(one -> one.ready && !one.isTerminating()).count();
    boolean unreadyMayGo =
        spec.getUnhealthyPodEvictionPolicy().equals("AlwaysAllow")
            || (desired > 0 && healthy >= desired);
    return (!pod.ready && unreadyMayGo) || (cluster.budgetObserved && healthy > desired);
  }

  void tick() {
    cluster.advance(1000);
    cluster.budgetObserved = true;
    if (site.world.now % DRAIN_RETRY_SECONDS == 0) {
      pods.values().stream()
          .filter(pod -> pod.draining && !pod.isTerminating())
          .forEach(pod ->
              site.world.reached.add(evict(pod) ? RarePath.DRAIN_ALLOWED : RarePath.DRAIN_REFUSED));
    }
    cluster.setReplicas.ifPresent(this::keepPods);
    pods.values().forEach(StorePod::tick);
  }

  private void keepPods(int replicas) {
    List<String> wanted = site.names.pods(replicas);
    pods.values().stream().filter(pod -> !wanted.contains(pod.name)).forEach(StorePod::terminate);
    pods.values().stream().filter(StorePod::isGone).forEach(StorePod::stop);
    pods.values().removeIf(StorePod::isGone);
    cluster.volumes.values().removeIf(one -> one.isDeleting() && !pods.containsKey(one.pod()));
    for (String name : wanted) {
      cluster.disks.claim(name);
      pods.computeIfAbsent(name, _ -> new StorePod(site, name));
    }
  }
}
