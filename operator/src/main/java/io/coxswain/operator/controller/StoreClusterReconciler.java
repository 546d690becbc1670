package io.coxswain.operator.controller;

import io.coxswain.operator.metrics.Metric;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.coxswain.operator.observe.ApiErrors;
import io.coxswain.operator.observe.WatchedStore;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.rate.RateLimited;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a [ReconcilePass] whenever JOSDK reports a possible change. Reconciles are level-triggered:
/// they examine the whole cluster, regardless of the event.
@ControllerConfiguration(
    name = StoreClusterReconciler.NAME,
    informer =
        @Informer(
            itemStore = WatchedStore.class,
            informerListLimit = StoreClusterReconciler.LISTED_AT_ONCE),
    maxReconciliationInterval =
        @MaxReconciliationInterval(interval = 5, timeUnit = TimeUnit.MINUTES))
@GradualRetry(
    maxAttempts = Integer.MAX_VALUE,
    initialInterval = 500,
    intervalMultiplier = 2,
    maxInterval = 30_000)
// A reconcile over the limit waits for the end of the period, so a long period would stall a
// restore or a failover.
@RateLimited(maxReconciliations = 8, within = 1)
final class StoreClusterReconciler implements Reconciler<UntypedStoreCluster> {
  static final String NAME = "storecluster";

  /// The page size of informer lists. Listing thousands of full objects at once would exhaust the
  /// heap.
  static final long LISTED_AT_ONCE = 100;

  private static final Logger LOG = LoggerFactory.getLogger(StoreClusterReconciler.class);
  private static final Duration AFTER_A_REFUSAL = Duration.ofSeconds(2);

  private final ReconcilePass pass;
  private final LeaderWatcher pulse;
  private final SimpleInboundEventSource<UntypedStoreCluster> wakes;
  private final OperatorMetrics metrics;

  /// The last logged error of each cluster whose reconcile is failing.
  private final Map<ClusterNames, String> told = new ConcurrentHashMap<>();

  private boolean watchesVolumes;

  StoreClusterReconciler(
      ReconcilePass pass,
      LeaderWatcher pulse,
      SimpleInboundEventSource<UntypedStoreCluster> wakes,
      OperatorMetrics metrics) {
    this.pass = pass;
    this.pulse = pulse;
    this.wakes = wakes;
    this.metrics = metrics;
  }

  /// Also watches PVCs. Must be called before the reconciler is registered.
  void watchVolumes() {
    watchesVolumes = true;
  }

  @Override
  public List<EventSource<?, UntypedStoreCluster>> prepareEventSources(
      EventSourceContext<UntypedStoreCluster> context) {
    ConditionCounts.bind(metrics, context.getPrimaryCache()::list);
    List<EventSource<?, UntypedStoreCluster>> sources = new ArrayList<>();
    sources.add(wakes);
    sources.add(informer(StatefulSet.class, context));
    sources.add(informer(Pod.class, context));
    sources.add(informer(Service.class, context));
    sources.add(informer(ConfigMap.class, context));
    sources.add(informer(PodDisruptionBudget.class, context));
    if (watchesVolumes) {
      sources.add(informer(PersistentVolumeClaim.class, context));
    }
    return sources;
  }

  /// An informer that triggers a reconcile of the cluster named in an object's label.
  private <R extends HasMetadata> InformerEventSource<R, UntypedStoreCluster> informer(
      Class<R> kind, EventSourceContext<UntypedStoreCluster> context) {
    return new InformerEventSource<>(
        InformerEventSourceConfiguration.from(kind, UntypedStoreCluster.class)
            .withLabelSelector(ClusterNames.CLUSTER_LABEL)
            .withSecondaryToPrimaryMapper(this::owner)
            .withItemStore(new WatchedStore<>())
            .withInformerListLimit(LISTED_AT_ONCE)
            .build(),
        context);
  }

  private Set<ResourceID> owner(HasMetadata object) {
    String namespace = object.getMetadata().getNamespace();
    return Optional.ofNullable(object.getMetadata().getLabels())
        .map(labels -> labels.get(ClusterNames.CLUSTER_LABEL))
        .map(name -> {
          pass.changed(new ClusterNames(namespace, name));
          return Set.of(new ResourceID(name, namespace));
        })
        .orElse(Set.of());
  }

  @Override
  public UpdateControl<UntypedStoreCluster> reconcile(
      UntypedStoreCluster cluster, Context<UntypedStoreCluster> context) {
    ClusterNames names =
        new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
    pass.seen(names, cluster.getMetadata().getResourceVersion());
    return reconcile(names);
  }

  UpdateControl<UntypedStoreCluster> reconcile(ClusterNames names) {
    Optional<ReconcilePass.Result> result;
    try {
      result = timed(names);
    } catch (KubernetesClientException refusal) {
      tell(names, refusal);
      return UpdateControl.<UntypedStoreCluster>noUpdate().rescheduleAfter(AFTER_A_REFUSAL);
    }
    told.remove(names);
    if (result.isEmpty()) {
      forget(names);
      return UpdateControl.noUpdate();
    }
    pulse.watch(result.get().view());
    return UpdateControl.<UntypedStoreCluster>noUpdate().rescheduleAfter(result.get().comeAgain());
  }

  private Optional<ReconcilePass.Result> timed(ClusterNames names) {
    long began = System.nanoTime();
    String ended = "failure";
    try {
      Optional<ReconcilePass.Result> result = pass.run(names);
      ended = "success";
      return result;
    } catch (KubernetesClientException refusal) {
      if (ApiErrors.isOutdated(refusal)) {
        ended = "outdated";
      }
      throw refusal;
    } finally {
      metrics
          .timer(Metric.RECONCILE_TIME, ended)
          .record(System.nanoTime() - began, TimeUnit.NANOSECONDS);
    }
  }

  private void forget(ClusterNames names) {
    told.remove(names);
    pulse.forget(names);
    pass.forget(names);
  }

  /// Logs an API error once and without a stack trace, because only the API server's message is
  /// actionable. A StoreCluster that was changed or deleted during the reconcile is not an error. A
  /// deleted one is forgotten here, because it gets no further reconcile.
  private void tell(ClusterNames names, KubernetesClientException refusal) {
    String words = ApiErrors.describe(refusal);
    if (refusal.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
      forget(names);
      LOG.debug("the StoreCluster was deleted during the reconcile");
    } else if (refusal.getCode() == HttpURLConnection.HTTP_CONFLICT) {
      LOG.atDebug()
          .addKeyValue("reason", words)
          .log("the StoreCluster changed during the reconcile");
    } else if (!words.equals(told.put(names, words))) {
      LOG.atWarn().addKeyValue("reason", words).log("cannot reconcile the StoreCluster");
    }
  }
}
