package io.coxswain.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Watches the member pods of several sites, and records the fewest that ran at one time. A pod counts
/// from when it is first ready until its deletion begins.
final class RunningMembers implements ResourceEventHandler<Pod>, AutoCloseable {
  private final List<String> namespaces;
  private final Set<String> running = new HashSet<>();
  private final SharedIndexInformer<Pod> informer;
  private int fewest;

  /// All members must be running.
  RunningMembers(KubernetesClient kubernetes, List<Site> sites) {
    namespaces = sites.stream().map(Site::name).toList();
    sites.forEach(site -> running.addAll(site.store().podUids()));
    fewest = running.size();
    // One watch for all namespaces keeps the events in order.
    informer = kubernetes.pods().inAnyNamespace().withLabel("coxswain.dev/cluster").inform(this);
  }

  synchronized int fewest() {
    return fewest;
  }

  @Override
  public synchronized void onAdd(Pod pod) {
    if (pod.isMarkedForDeletion()) {
      onDelete(pod, false);
    } else if (Readiness.isPodReady(pod) && namespaces.contains(pod.getMetadata().getNamespace())) {
      running.add(pod.getMetadata().getUid());
    }
  }

  @Override
  public void onUpdate(Pod before, Pod pod) {
    onAdd(pod);
  }

  @Override
  public synchronized void onDelete(Pod pod, boolean finalStateUnknown) {
    running.remove(pod.getMetadata().getUid());
    fewest = Math.min(fewest, running.size());
  }

  @Override
  public void close() {
    informer.close();
  }
}
