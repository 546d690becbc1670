package io.coxswain.operator.observe;

import io.coxswain.operator.model.FailedRead;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.schema.StoreClusterReader;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.view.AuxiliaryView;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.Fingerprint;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.SpecFields;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.UserAnnotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The real [Observer], with a [ModelCluster] as its API server.
public class ModelObserver extends Observer {
  private final ModelCluster cluster;
  private FailedRead failed = FailedRead.NONE;
  private Optional<RecentReads.Found> lastRead = Optional.empty();

  public ModelObserver(ModelCluster cluster) {
    super(
        new MemberPoll(cluster.workload.admin(), Runnable::run),
        cluster::now,
        () -> cluster.upMillis,
        cluster.nodes.platform);
    this.cluster = cluster;
  }

  public static StatefulSetView parse(StatefulSet set) {
    return Views.of(set);
  }

  /// The view of an object that a StoreCluster's operator has just applied.
  public static ObjectView applied(
      ClusterNames names, HasMetadata object, String resourceVersion, String ownerUid) {
    ObjectView parsed = Views.of(names, object, "");
    return new ObjectView(
        parsed.kind(),
        parsed.name(),
        "uid-of-" + parsed.name(),
        resourceVersion,
        Optional.of(ownerUid),
        object.getMetadata().getOwnerReferences().isEmpty(),
        Optional.of(Fingerprint.of(object)),
        parsed.arguments(),
        parsed.data(),
        parsed.loadBalancerHosts(),
        parsed.publicLoadBalancer(),
        parsed.keptPodTemplate(),
        parsed.userSecretMetadata());
  }

  /// Invalidates the cache after any change, as a watch of all objects would.
  public void watch(FailedRead failsNext) {
    failed = failsNext;
    if (hasCachedRead(cluster.names) && !lastRead.equals(readResourceOnly(cluster.names))) {
      invalidateCache(cluster.names);
    }
  }

  @Override
  Optional<RecentReads.Found> readLive(ClusterNames names) {
    lastRead = readResourceOnly(names);
    return lastRead;
  }

  @Override
  Optional<RecentReads.Found> readResourceOnly(ClusterNames names) {
    return Optional.of(new RecentReads.Found(resource(), objects()));
  }

  @Override
  StoreClusterView parseCluster(ClusterNames names, UntypedStoreCluster written) {
    return resource();
  }

  private StoreClusterView resource() {
    return new StoreClusterView(
        cluster.uid,
        cluster.generation,
        "rv-" + cluster.setVersion,
        new StoreClusterReader.Reading(cluster.spec(), cluster.specProblems),
        cluster.status,
        new UserAnnotations(
            cluster.acceptedClusterId, cluster.restart, cluster.helpers.startsAnyway));
  }

  private OwnedObjects objects() {
    var secrets = new TreeMap<>(cluster.secrets);
    secrets.keySet().removeIf(name -> failed.key().equals(new ObjectView.Key("Secret", name)));
    boolean tasksListed = !cluster.tasks.unreadable && !failed.equals(FailedRead.TASKS);
    return new OwnedObjects(
        ModelViews.statefulSet(cluster),
        cluster.genesis,
        cluster.workload.pods(),
        new TreeMap<>(cluster.podBlockers),
        new TreeMap<>(cluster.volumes),
        Stream.concat(cluster.strangers.stream(), cluster.objects.values().stream())
            .filter(object -> !object.key().equals(failed.key()))
            .toList(),
        secrets,
        cluster.sources,
        failed.unreadable(),
        Optional.of(cluster.tasks.open()).filter(_ -> tasksListed),
        cluster.helpers.view(!failed.equals(FailedRead.BACKUPS)),
        cluster.observedMinAvailable(),
        SpecFields.NONE);
  }

  @Override
  Map<String, NodeView> nodes() {
    return cluster.workload.nodes();
  }

  @Override
  AuxiliaryView withReports(AuxiliaryView pods) {
    return pods;
  }
}
