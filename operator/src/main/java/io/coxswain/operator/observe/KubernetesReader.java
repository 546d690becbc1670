package io.coxswain.operator.observe;

import io.coxswain.crd.v1alpha1.ConnectionStatus;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.operator.schema.CertManagerCertificate;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.CertificatePlane;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.GenesisView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.TaskView;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Nameable;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads one cluster's objects from the API server. It never uses an informer cache, which is stale
/// after the operator's own writes. A failed read throws or is marked as unreadable, so it is not
/// mistaken for a missing object.
final class KubernetesReader {
  private static final Logger LOG = LoggerFactory.getLogger(KubernetesReader.class);

  private static final String NETWORK_POLICY = "NetworkPolicy";

  /// Limits how many clusters are read concurrently. Reading one cluster takes about a dozen
  /// parallel requests, and the API server accepts a hundred per connection.
  private static final int CONCURRENT_READS_MAX = 5;

  private final ReadLimiter limiter = new ReadLimiter(CONCURRENT_READS_MAX);
  private final KubernetesClient client;
  private final OpenTasks tasks;
  private final Function<ConfigMap, GenesisView> genesisOf;

  /// @param genesisOf reads a genesis ConfigMap
  KubernetesReader(KubernetesClient client, Function<ConfigMap, GenesisView> genesisOf) {
    this.client = client;
    this.genesisOf = genesisOf;
    this.tasks = new OpenTasks(client);
  }

  /// See [OpenTasks#list].
  Optional<List<TaskView>> tasks(Optional<String> namespace) {
    return tasks.list(namespace);
  }

  Optional<UntypedStoreCluster> cluster(ClusterNames names) {
    return Optional.ofNullable(
        client
            .resources(UntypedStoreCluster.class)
            .inNamespace(names.namespace())
            .withName(names.name())
            .get());
  }

  /// The Kubernetes objects of a StoreCluster.
  ///
  /// @param others the remaining objects whose names the cluster uses
  /// @param sources the external Secrets that certificates are copied from
  /// @param unreadable the objects of `others` and `sources` that could not be read, with the API
  ///     server's error
  /// @param failedCreateEvents the Events of pods that could not be created
  /// @param tasks the unfinished StoreTasks; empty if they could not be listed
  record FetchedObjects(
      Optional<StatefulSet> statefulSet,
      Optional<ConfigMap> genesis,
      List<HasMetadata> others,
      List<HasMetadata> sources,
      Map<ObjectView.Key, String> unreadable,
      List<Pod> pods,
      List<PersistentVolumeClaim> volumes,
      List<Event> failedCreateEvents,
      Optional<List<TaskView>> tasks) {
    static final FetchedObjects NOT_READ =
        new FetchedObjects(
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty());

    /// Drops the optional objects that the spec does not request. The operator may lack permission
    /// to read them, and an object of that name may have another owner. Objects that this
    /// StoreCluster owns are kept, so that they get deleted.
    FetchedObjects withoutUnrequested(Set<ObjectView.Key> unwanted, String uid) {
      return new FetchedObjects(
          statefulSet,
          genesis,
          others.stream()
              .filter(object ->
                  !unwanted.contains(
                          new ObjectView.Key(object.getKind(), object.getMetadata().getName()))
                      || Views.controllerUid(object).equals(Optional.of(uid)))
              .toList(),
          sources,
          unreadable.entrySet().stream()
              .filter(object -> !unwanted.contains(object.getKey()))
              .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
          pods,
          volumes,
          failedCreateEvents,
          tasks);
    }
  }

  /// Reads the objects concurrently. On a busy API server, sequential reads would take too long to
  /// report a new leader in time.
  ///
  /// Dependent objects are read in reverse order of creation. So if a StatefulSet is seen, so is
  /// its genesis ConfigMap, and if a pod is seen, so is its PVC.
  ///
  /// @param withSecrets whether the spec enables TLS. Otherwise Secrets are read only if the members
  ///     have used TLS, so that a plaintext cluster needs no permission to read them.
  FetchedObjects readOwnedObjects(
      ClusterNames names, StoreClusterView cluster, boolean withSecrets) {
    StoreClusterSpec spec = cluster.spec().spec();
    return limiter
        .withPermit(() -> read(names, cluster, withSecrets))
        .withoutUnrequested(unrequestedObjectKeys(names, spec), cluster.uid());
  }

  private static Set<ObjectView.Key> unrequestedObjectKeys(
      ClusterNames names, StoreClusterSpec spec) {
    Set<ObjectView.Key> unwanted = new HashSet<>();
    if (!spec.wantedNetworkPolicy().wanted()) {
      unwanted.add(new ObjectView.Key(NETWORK_POLICY, names.networkPolicy()));
      unwanted.add(new ObjectView.Key(NETWORK_POLICY, names.auxiliaryNetworkPolicy()));
    }
    Stream.of(CertificatePlane.values())
        .filter(plane -> plane.issuer(spec).isEmpty())
        .forEach(plane ->
            unwanted.add(
                new ObjectView.Key(
                    CertificateSources.CERTIFICATE_KIND, plane.certManagerName(names))));
    return unwanted;
  }

  private FetchedObjects read(ClusterNames names, StoreClusterView cluster, boolean withSecrets) {
    StoreClusterSpec spec = cluster.spec().spec();
    CompletableFuture<Optional<StatefulSet>> statefulSet = readAsync(() -> statefulSet(names));
    CompletableFuture<Optional<ConfigMap>> genesis =
        statefulSet.thenApplyAsync(_ -> readGenesisConfigMap(names), Thread::startVirtualThread);
    CompletableFuture<Optional<List<TaskView>>> open =
        readAsync(() -> tasks(Optional.of(names.namespace())));
    CompletableFuture<List<Pod>> pods = readAsync(() -> pods(names));
    CompletableFuture<List<PersistentVolumeClaim>> volumes =
        pods.thenApplyAsync(_ -> volumes(names), Thread::startVirtualThread);
    Map<ObjectView.Key, String> unreadable = new ConcurrentHashMap<>();
    List<CompletableFuture<Optional<HasMetadata>>> others =
        new ArrayList<>(readAsync(baseObjectReads(names), unreadable));
    others.addAll(readAsync(auxiliaryObjectReads(names, cluster), unreadable));
    if (withSecrets
        || await(genesis).map(genesisOf).filter(GenesisView::tls).isPresent()
        || Views.anyAcceptsTls(await(statefulSet), await(pods), await(volumes))) {
      Stream<String> ofUsers =
          spec.auth() == null
              ? cluster.status().connectionUsers().stream()
                  .map(ConnectionStatus.User::name)
                  .map(names::userSecret)
              : spec.wantedUsers().stream().map(user -> names.userSecret(user.name()));
      others.addAll(
          readAsync(
              secretReads(names, Stream.concat(names.secrets().stream(), ofUsers)), unreadable));
      others.addAll(readAsync(certificateReads(names), unreadable));
    }
    List<HasMetadata> readOthers = awaitExisting(others);
    // Read the source Secrets after the cert-manager Certificates, so that a ready Certificate's
    // Secret does not appear to be missing.
    List<HasMetadata> sources =
        awaitExisting(
            readAsync(
                secretReads(names, CertificateSources.secretNames(names, spec).stream()),
                unreadable));
    boolean podsMissing =
        await(statefulSet)
            .filter(set -> set.getSpec().getReplicas() > await(pods).size())
            .isPresent();
    return new FetchedObjects(
        await(statefulSet),
        await(genesis),
        readOthers,
        sources,
        unreadable,
        await(pods),
        await(volumes),
        podsMissing ? failedCreateEvents(names) : List.of(),
        await(open).map(all -> all.stream().filter(task -> task.targets(names)).toList()));
  }

  private static List<CompletableFuture<Optional<HasMetadata>>> readAsync(
      Map<ObjectView.Key, Supplier<Optional<HasMetadata>>> reads,
      Map<ObjectView.Key, String> unreadable) {
    return reads.entrySet().stream()
        .map(read -> readAsync(() -> tryRead(read.getKey(), read.getValue(), unreadable)))
        .toList();
  }

  private static List<HasMetadata> awaitExisting(
      List<CompletableFuture<Optional<HasMetadata>>> reads) {
    return reads.stream().map(KubernetesReader::await).flatMap(Optional::stream).toList();
  }

  /// Records a failed read in `unreadable`, because the reconcile can continue without the object.
  private static Optional<HasMetadata> tryRead(
      ObjectView.Key key,
      Supplier<Optional<HasMetadata>> read,
      Map<ObjectView.Key, String> unreadable) {
    try {
      return read.get();
    } catch (KubernetesClientException refused) {
      unreadable.put(key, ApiErrors.describe(refused));
      return Optional.empty();
    }
  }

  private static <T> CompletableFuture<T> readAsync(Supplier<T> read) {
    return CompletableFuture.supplyAsync(read, Thread::startVirtualThread);
  }

  /// Waits for a read, and rethrows its exception unwrapped.
  private static <T> T await(CompletableFuture<T> read) {
    try {
      return read.join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw failed;
    }
  }

  private Optional<StatefulSet> statefulSet(ClusterNames names) {
    return Optional.ofNullable(
        client
            .apps()
            .statefulSets()
            .inNamespace(names.namespace())
            .withName(names.statefulSet())
            .get());
  }

  private List<Pod> pods(ClusterNames names) {
    return client
        .pods()
        .inNamespace(names.namespace())
        .withLabels(names.selector())
        .list()
        .getItems();
  }

  /// Lists the StatefulSet's FailedCreate Events. A failure is ignored, because the Events only
  /// explain why pods are missing.
  private List<Event> failedCreateEvents(ClusterNames names) {
    try {
      return client
          .v1()
          .events()
          .inNamespace(names.namespace())
          .withField("involvedObject.kind", "StatefulSet")
          .withField("involvedObject.name", names.statefulSet())
          .withField("reason", "FailedCreate")
          .list()
          .getItems();
    } catch (KubernetesClientException refused) {
      LOG.debug("cannot list Events", refused);
      return List.of();
    }
  }

  /// Lists the PVCs whose names the StatefulSet would use. Unlabelled ones are included, because a
  /// StatefulSet uses any PVC with the right name. Those of other StoreClusters are not listed,
  /// because there may be thousands.
  private List<PersistentVolumeClaim> volumes(ClusterNames names) {
    String prefix = names.volume("");
    var claims = client.persistentVolumeClaims().inNamespace(names.namespace());
    // List concurrently, because each consistent LIST may wait 100 ms for the API server's watch
    // cache.
    CompletableFuture<List<PersistentVolumeClaim>> unlabelled =
        readAsync(() -> claims.withoutLabel(ClusterNames.CLUSTER_LABEL).list().getItems());
    return Stream.concat(
            claims.withLabels(names.selector()).list().getItems().stream(),
            await(unlabelled).stream())
        .filter(claim -> claim.getMetadata().getName().startsWith(prefix))
        .filter(claim ->
            names.ordinal(claim.getMetadata().getName().substring(prefix.length())).isPresent())
        .toList();
  }

  private Optional<ConfigMap> readGenesisConfigMap(ClusterNames names) {
    return Optional.ofNullable(
        client.configMaps().inNamespace(names.namespace()).withName(names.genesisConfig()).get());
  }

  private Map<ObjectView.Key, Supplier<Optional<HasMetadata>>> baseObjectReads(ClusterNames names) {
    String namespace = names.namespace();
    return Map.of(
        new ObjectView.Key("ServiceAccount", names.serviceAccount()),
        () -> read(client.serviceAccounts().inNamespace(namespace), names.serviceAccount()),
        new ObjectView.Key("Service", names.peerService()),
        () -> read(client.services().inNamespace(namespace), names.peerService()),
        new ObjectView.Key("Service", names.clientService()),
        () -> read(client.services().inNamespace(namespace), names.clientService()),
        new ObjectView.Key("ConfigMap", names.membersConfig()),
        () -> read(client.configMaps().inNamespace(namespace), names.membersConfig()),
        new ObjectView.Key("PodDisruptionBudget", names.disruptionBudget()),
        () ->
            read(
                client.policy().v1().podDisruptionBudget().inNamespace(namespace),
                names.disruptionBudget()),
        new ObjectView.Key(NETWORK_POLICY, names.networkPolicy()),
        () ->
            read(
                client.network().v1().networkPolicies().inNamespace(namespace),
                names.networkPolicy()),
        new ObjectView.Key(NETWORK_POLICY, names.auxiliaryNetworkPolicy()),
        () ->
            read(
                client.network().v1().networkPolicies().inNamespace(namespace),
                names.auxiliaryNetworkPolicy()));
  }

  private Map<ObjectView.Key, Supplier<Optional<HasMetadata>>> auxiliaryObjectReads(
      ClusterNames names, StoreClusterView cluster) {
    Map<ObjectView.Key, Supplier<Optional<HasMetadata>>> reads = new HashMap<>();
    BiConsumer<Class<? extends HasMetadata>, String> add =
        (kind, name) ->
            reads.put(
                new ObjectView.Key(HasMetadata.getKind(kind), name),
                () -> read(client.resources(kind).inNamespace(names.namespace()), name));
    if (AuxiliaryReader.usesBackupAgent(cluster)) {
      add.accept(Deployment.class, AuxiliaryPod.BACKUP.objectName(names));
      add.accept(Service.class, AuxiliaryPod.BACKUP.objectName(names));
    }
    // Always read the restore Service. The status cannot tell whether it exists, because the status
    // does not record a restore that is still staging or was rejected.
    add.accept(Service.class, AuxiliaryPod.RESTORE.objectName(names));
    if (AuxiliaryReader.usesImporter(cluster)) {
      Stream.of(Deployment.class, Service.class, PersistentVolumeClaim.class)
          .forEach(kind -> add.accept(kind, AuxiliaryPod.IMPORT.objectName(names)));
    }
    if (AuxiliaryReader.usesReplicator(cluster)) {
      add.accept(Deployment.class, AuxiliaryPod.REPLICATOR.objectName(names));
      add.accept(Service.class, AuxiliaryPod.REPLICATOR.objectName(names));
    }
    return reads;
  }

  private Map<ObjectView.Key, Supplier<Optional<HasMetadata>>> certificateReads(
      ClusterNames names) {
    return Stream.of(CertificatePlane.values())
        .map(plane -> plane.certManagerName(names))
        .collect(
            Collectors.toMap(
                name -> new ObjectView.Key(CertificateSources.CERTIFICATE_KIND, name),
                name ->
                    () ->
                        read(
                            client
                                .resources(CertManagerCertificate.class)
                                .inNamespace(names.namespace()),
                            name)));
  }

  private Map<ObjectView.Key, Supplier<Optional<HasMetadata>>> secretReads(
      ClusterNames names, Stream<String> secrets) {
    return secrets.collect(
        Collectors.toMap(
            name -> new ObjectView.Key("Secret", name),
            name -> () -> read(client.secrets().inNamespace(names.namespace()), name)));
  }

  private static <T extends HasMetadata> Optional<HasMetadata> read(
      Nameable<? extends Resource<T>> kind, String name) {
    return Optional.ofNullable(kind.withName(name).get());
  }
}
