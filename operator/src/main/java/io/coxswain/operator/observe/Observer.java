package io.coxswain.operator.observe;

import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.operator.schema.StoreClusterReader;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.AuxiliaryView;
import io.coxswain.operator.view.BackupView;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ClusterViewBuilder;
import io.coxswain.operator.view.GenesisView;
import io.coxswain.operator.view.Platform;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.SitesView;
import io.coxswain.operator.view.SpecFields;
import io.coxswain.operator.view.StoreAccess;
import io.coxswain.operator.view.TaskView;
import io.coxswain.operator.view.VolumeView;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds a [ClusterView]. Members are always polled live. Kubernetes objects come from the last
/// read while that is still valid, and otherwise from the API server.
public final class Observer {
  private static final Logger LOG = LoggerFactory.getLogger(Observer.class);

  private final KubernetesReader kubernetes;
  private final AuxiliaryReader helpers;
  private final SpecFieldsReader specFields;
  private final NodeWatch nodeWatch;
  private final MemberPoll members;
  private final Words formats;
  private final Clock clock;
  private final Platform platform;
  private final LongSupplier upMillis;
  private final RecentReads recent = new RecentReads();

  /// The invalid status fields that were last logged, by cluster.
  private final Map<ClusterNames, List<String>> dropped = new ConcurrentHashMap<>();

  /// The formats, defined by other packages, that the observer needs to read objects.
  ///
  /// @param hashAnnotation the annotation that holds the hash of the last applied content
  /// @param genesis parses a genesis ConfigMap
  public record Words(String hashAnnotation, Function<ConfigMap, GenesisView> genesis) {}

  /// @param upMillis a monotonic clock, in milliseconds
  public Observer(
      KubernetesClient client,
      NodeWatch nodeWatch,
      MemberPoll members,
      Words formats,
      Clock clock,
      LongSupplier upMillis,
      Platform platform) {
    this.platform = platform;
    this.kubernetes = new KubernetesReader(client, formats.genesis());
    this.helpers = new AuxiliaryReader(client);
    this.specFields = new SpecFieldsReader(client);
    this.nodeWatch = nodeWatch;
    this.members = members;
    this.formats = formats;
    this.clock = clock;
    this.upMillis = upMillis;
  }

  /// Observes a cluster. Returns empty if the StoreCluster is deleted or being deleted.
  ///
  /// @param memory looks up the memory of a StoreCluster by its UID
  public Optional<ClusterView> observe(ClusterNames names, Function<String, ClusterMemory> memory) {
    return recent
        .get(names, upMillis.getAsLong())
        .or(() -> read(names))
        .map(found -> view(names, found, memory.apply(found.cluster().uid())));
  }

  private Optional<RecentReads.Found> read(ClusterNames names) {
    long readId = recent.beginRead(names, upMillis.getAsLong());
    Optional<RecentReads.Found> found = activeCluster(names).map(untyped -> read(names, untyped));
    found.ifPresent(read -> recent.completeRead(names, readId, read));
    return found;
  }

  private RecentReads.Found read(ClusterNames names, UntypedStoreCluster untyped) {
    StoreClusterView cluster = cluster(names, untyped);
    KubernetesReader.Belongings read =
        kubernetes.readOwnedObjects(names, cluster, wantsTls(untyped));
    return new RecentReads.Found(
        cluster,
        ownedObjects(
            names,
            read,
            helpers.read(names, cluster, read.tasks().orElse(List.of()), clock.instant()),
            specFields.read(names, untyped, read)));
  }

  /// Observes the live state as if the given StoreCluster were applied, without cache or memory.
  public ClusterView observeAsIf(UntypedStoreCluster cluster) {
    ClusterNames names =
        new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
    return view(names, read(names, cluster), ClusterMemory.EMPTY);
  }

  /// Checks the raw spec, because the running members must stay reachable even if the spec is
  /// invalid.
  private static boolean wantsTls(UntypedStoreCluster cluster) {
    return cluster.getSpec() != null && cluster.getSpec().hasNonNull("tls");
  }

  private Optional<UntypedStoreCluster> activeCluster(ClusterNames names) {
    return kubernetes
        .cluster(names)
        .filter(cluster -> cluster.getMetadata().getDeletionTimestamp() == null);
  }

  /// Whether the next view will use cached Kubernetes objects. No change may be based on such a
  /// view.
  public boolean hasCachedRead(ClusterNames names) {
    return recent.get(names, upMillis.getAsLong()).isPresent();
  }

  /// Sets how long the last read may be reused unless it is invalidated. Zero discards it.
  public void setCacheTtl(ClusterNames names, Duration time) {
    recent.setTtl(names, time.toMillis());
  }

  /// Discards a cluster's cached read, because one of its objects has changed or is about to.
  public void invalidateCache(ClusterNames names) {
    recent.invalidate(names);
  }

  /// Discards the cached read if it has another version of the StoreCluster.
  public void invalidateCacheIfStale(ClusterNames names, String resourceVersion) {
    recent.invalidateIfStale(names, resourceVersion);
  }

  /// Updates the cached StoreCluster after the operator has written only its status.
  public void onStatusWritten(ClusterNames names, UntypedStoreCluster now) {
    recent.onStatusWritten(names, cluster(names, now));
  }

  /// Observes only the StoreCluster, which works even when its other objects cannot be read.
  /// Returns empty if it is deleted or being deleted.
  public Optional<ClusterView> observeResourceOnly(ClusterNames names) {
    return activeCluster(names)
        .map(cluster ->
            new RecentReads.Found(
                cluster(names, cluster),
                ownedObjects(
                    names,
                    KubernetesReader.Belongings.NOT_READ,
                    AuxiliaryView.NONE,
                    SpecFields.NONE)))
        .map(found -> view(names, found, ClusterMemory.EMPTY));
  }

  /// The unfinished StoreTasks of a namespace, oldest first; empty if they could not be listed.
  ///
  /// @param namespace empty for all namespaces
  public Optional<List<TaskView>> tasks(Optional<String> namespace) {
    return kubernetes.tasks(namespace);
  }

  /// The on-demand StoreBackups that are still pending; empty if they could not be listed.
  ///
  /// @param namespace empty for all namespaces
  public Optional<List<BackupView>> requestedBackups(Optional<String> namespace) {
    return helpers.requestedBackups(namespace);
  }

  /// Whether the StoreCluster exists and is not being deleted.
  public boolean exists(ClusterNames names) {
    return activeCluster(names).isPresent();
  }

  private StoreClusterView cluster(ClusterNames names, UntypedStoreCluster cluster) {
    return StoreClusterView.of(cluster, status(names, cluster));
  }

  private OwnedObjects ownedObjects(
      ClusterNames names,
      KubernetesReader.Belongings read,
      AuxiliaryView auxiliary,
      SpecFields fields) {
    SortedMap<String, PodView> pods = new TreeMap<>();
    read.pods().stream()
        .map(Views::of)
        .filter(pod -> names.ordinal(pod.name()).isPresent())
        .forEach(pod -> pods.put(pod.name(), pod));
    SortedMap<String, VolumeView> volumes = new TreeMap<>();
    read.volumes().stream()
        .map(claim -> VolumeViews.of(names, claim, nodeWatch.nodeAffinity(claim)))
        .forEach(volume -> volumes.put(volume.name(), volume));
    return new OwnedObjects(
        read.statefulSet().map(Views::of),
        read.genesis().map(formats.genesis()),
        pods,
        PodBlockers.of(read.pods(), nodeWatch.nodes(), read.failedCreateEvents(), clock.instant()),
        volumes,
        Stream.<Stream<? extends HasMetadata>>of(
                read.others().stream(), read.statefulSet().stream(), read.genesis().stream())
            .<HasMetadata>flatMap(Function.identity())
            .map(object -> Views.of(names, object, formats.hashAnnotation()))
            .toList(),
        SecretView.byName(read.others()),
        Views.sources(read.sources(), read.others()),
        read.unreadable(),
        read.tasks(),
        auxiliary,
        Views.minAvailable(read.others()),
        fields);
  }

  private ClusterView view(ClusterNames names, RecentReads.Found found, ClusterMemory memory) {
    StoreClusterView cluster = found.cluster();
    OwnedObjects owned = found.ownedObjects();
    StoreAccess access = StoreAccess.of(names, owned.secrets());
    TimingStatus timing = cluster.status().timing();
    SortedMap<String, Answer<MemberReport>> answers =
        stopsForRestore(found)
            ? MemberPoll.skip(owned.pods().keySet(), "it is stopping for a restore")
            : members.poll(
                owned.pods().values(), access, timing == null ? 0 : timing.electionMillis());
    boolean hasSite = cluster.spec().spec().site() != null;
    ClusterView local =
        ClusterViewBuilder.builder()
            .now(clock.instant())
            .upMillis(upMillis.getAsLong())
            .names(names)
            .uid(cluster.uid())
            .generation(cluster.generation())
            .resourceVersion(cluster.resourceVersion())
            .spec(cluster.spec().spec())
            .specProblems(cluster.spec().problems())
            .specFields(owned.specFields())
            .status(cluster.status())
            .annotations(cluster.annotations())
            .tasks(owned.tasks())
            .statefulSet(owned.statefulSet())
            .genesis(owned.genesis())
            .pods(owned.pods())
            .podBlockers(owned.podBlockers())
            .volumes(owned.volumes())
            .nodes(nodeWatch.nodes())
            .platform(platform)
            .objects(owned.objects())
            .secrets(owned.secrets())
            .sources(owned.sources())
            .unreadable(owned.unreadable())
            .answers(answers)
            .leader(
                hasSite
                    ? Optional.empty()
                    : members.leader(
                        answers,
                        owned.pods(),
                        MemberPoll.Known.of(cluster.annotations(), cluster.status(), memory),
                        access))
            .memory(memory)
            .helpers(AuxiliaryReader.withReports(owned.helpers()))
            .sites(SitesView.NONE)
            .build();
    return hasSite ? SitePoll.complete(members, local, owned.minAvailable()) : local;
  }

  /// Members that are stopping for a restore are not polled. A request to a pod that has just lost
  /// its network waits for its whole deadline, and would prolong the outage.
  private static boolean stopsForRestore(RecentReads.Found found) {
    RestoreStatus restore = found.cluster().status().restore();
    return restore != null
        && restore.phase() == RestoreStatus.Phase.RUNNING
        && found.ownedObjects().statefulSet().filter(set -> set.replicas() == 0).isPresent();
  }

  /// Parses the status. Invalid fields are logged only once, because they can persist if another
  /// field manager owns them.
  private StoreClusterStatus status(ClusterNames names, UntypedStoreCluster cluster) {
    StoreClusterReader.StatusReading reading =
        StoreClusterReader.status(names, cluster.getStatus());
    if (reading.dropped().isEmpty()) {
      dropped.remove(names);
    } else if (!reading.dropped().equals(dropped.put(names, reading.dropped()))) {
      LOG.atWarn()
          .addKeyValue("reason", String.join("; ", reading.dropped()))
          .log("invalid status fields are ignored and will be rewritten");
    }
    return reading.status();
  }
}
