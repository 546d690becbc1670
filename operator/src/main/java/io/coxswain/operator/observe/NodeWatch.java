package io.coxswain.operator.observe;

import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.VolumePlace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches the Kubernetes nodes, with one informer for all StoreClusters, and the node affinity of
/// PersistentVolumes. Both are cluster-scoped, and are unknown if the operator lacks permission to
/// read them. Thread-safe.
public final class NodeWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);
  private static final long PAGE = 500;

  /// How long the cache is trusted while the watch is down. Short gaps are normal, because a watch
  /// is reopened every few minutes.
  private static final long BROKEN_MILLIS_MAX = 60_000;

  /// The size limit of the affinity cache. Entries need no expiry, because a volume's node affinity
  /// never changes.
  private static final int AFFINITIES_MAX = 50_000;

  private final KubernetesClient client;
  private final LongSupplier upMillis;
  private final SharedIndexInformer<Node> informer;
  private final Map<String, Optional<VolumePlace>> affinities = new ConcurrentHashMap<>();
  private volatile long watchedMillis;

  /// @param upMillis a monotonic clock, in milliseconds
  public NodeWatch(KubernetesClient client, LongSupplier upMillis) {
    this.client = client;
    this.upMillis = upMillis;
    this.informer =
        client
            .nodes()
            .withLimit(PAGE)
            .runnableInformer(0)
            .itemStore(
                new ReducedStateItemStore<>(
                    ReducedStateItemStore.NAME_KEY_STATE,
                    Node.class,
                    client.getKubernetesSerialization(),
                    "metadata.labels",
                    "metadata.deletionTimestamp",
                    "spec.unschedulable",
                    "spec.taints",
                    "status.conditions"))
            .exceptionHandler((_, _) -> true);
  }

  /// Starts the informer. Call it once, and only with permission to watch nodes.
  ///
  /// @return a stage that completes when the cache has synced
  public CompletionStage<Void> start() {
    return informer.start();
  }

  /// All nodes by name; empty if they are unknown.
  Map<String, NodeView> nodes() {
    if (informer.isWatching()) {
      watchedMillis = upMillis.getAsLong();
    } else if (upMillis.getAsLong() - watchedMillis > BROKEN_MILLIS_MAX) {
      return Map.of();
    }
    return informer.getStore().list().stream()
        .map(NodeView::of)
        .collect(Collectors.toUnmodifiableMap(NodeView::name, node -> node));
  }

  /// The node affinity of a PVC's volume; empty if it has none or it is unknown.
  Optional<VolumePlace> nodeAffinity(PersistentVolumeClaim claim) {
    String volume = claim.getSpec().getVolumeName();
    if (volume == null || volume.isEmpty() || !informer.hasSynced()) {
      return Optional.empty();
    }
    if (affinities.size() >= AFFINITIES_MAX) {
      affinities.clear();
    }
    try {
      return affinities.computeIfAbsent(
          claim.getMetadata().getUid() + " " + volume, _ -> readNodeAffinity(claim, volume));
    } catch (KubernetesClientException failed) {
      LOG.debug("cannot read a PersistentVolume until the next reconcile", failed);
      return Optional.empty();
    }
  }

  /// Reads a PersistentVolume's node affinity from the API server. Returns empty if RBAC forbids
  /// the read, so that this result is cached. Any other failure is thrown.
  private Optional<VolumePlace> readNodeAffinity(PersistentVolumeClaim claim, String volume) {
    try {
      return Optional.ofNullable(client.persistentVolumes().withName(volume).get())
          .flatMap(found -> VolumePlace.of(claim, found));
    } catch (KubernetesClientException refused) {
      if (refused.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw refused;
      }
      LOG.atInfo()
          .addKeyValue("object", "PersistentVolume " + volume)
          .addKeyValue("reason", ApiErrors.describe(refused))
          .log("cannot read the node affinity of a PersistentVolume");
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    informer.close();
  }
}
