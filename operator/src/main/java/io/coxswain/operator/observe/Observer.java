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

/// Reads everything once, and puts it into one [ClusterView]: the members always live, Kubernetes' objects live unless nothing can have changed.
public final class Observer {
  private static final Logger LOG = LoggerFactory.getLogger(Observer.class);

  private final KubernetesReader kubernetes;
  private final AuxiliaryReader helpers;
  private final SpecFieldsReader specFields;
  private final NodeWatch nodeWatch;
  private final MemberPoll members;
  private final Words words;
  private final Clock clock;
  private final Platform platform;
  private final LongSupplier upMillis;
  private final RecentReads recent = new RecentReads();

  /// By cluster: the parts of its status that were last found not to be understood.
  private final Map<ClusterNames, List<String>> dropped = new ConcurrentHashMap<>();

  /// How other rooms write what is read here.
  ///
  /// @param hashAnnotation where the hash of the last applied content stands
  /// @param genesis reads a genesis ConfigMap
  public record Words(String hashAnnotation, Function<ConfigMap, GenesisView> genesis) {}

  /// @param upMillis a clock that never jumps, in milliseconds
  public Observer(
      KubernetesClient client,
      NodeWatch nodeWatch,
      MemberPoll members,
      Words words,
      Clock clock,
      LongSupplier upMillis,
      Platform platform) {
    this.platform = platform;
    this.kubernetes = new KubernetesReader(client, words.genesis());
    this.helpers = new AuxiliaryReader(client);
    this.specFields = new SpecFieldsReader(client);
    this.nodeWatch = nodeWatch;
    this.members = members;
    this.words = words;
    this.clock = clock;
    this.upMillis = upMillis;
  }

  /// The cluster as it is now; empty: the StoreCluster is gone or going.
  ///
  /// @param memory what is remembered of the StoreCluster with that UID
  public Optional<ClusterView> observe(ClusterNames names, Function<String, ClusterMemory> memory) {
    return recent
        .of(names, upMillis.getAsLong())
        .or(() -> read(names))
        .map(found -> view(names, found, memory.apply(found.cluster().uid())));
  }

  private Optional<RecentReads.Found> read(ClusterNames names) {
    long turn = recent.begin(names, upMillis.getAsLong());
    Optional<RecentReads.Found> found = staying(names).map(untyped -> read(names, untyped));
    found.ifPresent(read -> recent.end(names, turn, read));
    return found;
  }

  private RecentReads.Found read(ClusterNames names, UntypedStoreCluster untyped) {
    StoreClusterView cluster = cluster(names, untyped);
    KubernetesReader.Belongings read = kubernetes.belongings(names, cluster, wantsTls(untyped));
    return new RecentReads.Found(
        cluster,
        belongings(
            names,
            read,
            helpers.read(names, cluster, read.tasks().orElse(List.of()), clock.instant()),
            specFields.read(names, untyped, read)));
  }

  /// The world as it is now, if this were its StoreCluster; nothing is remembered.
  public ClusterView suppose(UntypedStoreCluster cluster) {
    ClusterNames names =
        new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
    return view(names, read(names, cluster), ClusterMemory.EMPTY);
  }

  /// Also if the spec can't be understood: the members run on, and are to be reached.
  private static boolean wantsTls(UntypedStoreCluster cluster) {
    return cluster.getSpec() != null && cluster.getSpec().hasNonNull("tls");
  }

  private Optional<UntypedStoreCluster> staying(ClusterNames names) {
    return kubernetes
        .cluster(names)
        .filter(cluster -> cluster.getMetadata().getDeletionTimestamp() == null);
  }

  /// Whether the next view shows Kubernetes' objects as they were read some time ago. Nothing may be changed by it.
  public boolean remembers(ClusterNames names) {
    return recent.of(names, upMillis.getAsLong()).isPresent();
  }

  /// For how long the next views may show Kubernetes' objects as they were read last, unless something changes; zero: they may not.
  public void keep(ClusterNames names, Duration time) {
    recent.keep(names, time.toMillis());
  }

  /// Something of a cluster has changed, or is about to: from now on it is read live.
  public void changed(ClusterNames names) {
    recent.changed(names);
  }

  /// The same if the StoreCluster has another version now than the one that was read.
  public void seen(ClusterNames names, String resourceVersion) {
    recent.seen(names, resourceVersion);
  }

  /// The operator has written the status, and nothing else.
  public void written(ClusterNames names, UntypedStoreCluster now) {
    recent.written(names, cluster(names, now));
  }

  /// The StoreCluster without anything that belongs to it, for the time when that can't be read; empty:
  /// it is gone or going.
  public Optional<ClusterView> observeAlone(ClusterNames names) {
    return staying(names)
        .map(cluster ->
            new RecentReads.Found(
                cluster(names, cluster),
                belongings(
                    names,
                    KubernetesReader.Belongings.UNSEEN,
                    AuxiliaryView.NONE,
                    SpecFields.NONE)))
        .map(found -> view(names, found, ClusterMemory.EMPTY));
  }

  /// The unfinished StoreTasks of a namespace, oldest first; empty if they could not be listed.
  ///
  /// @param namespace empty: all
  public Optional<List<TaskView>> tasks(Optional<String> namespace) {
    return kubernetes.tasks(namespace);
  }

  /// The on-demand StoreBackups that are still pending; empty if they could not be listed.
  ///
  /// @param namespace empty: all
  public Optional<List<BackupView>> requestedBackups(Optional<String> namespace) {
    return helpers.requested(namespace);
  }

  /// Whether there is such a StoreCluster, and it is to stay.
  public boolean exists(ClusterNames names) {
    return staying(names).isPresent();
  }

  private StoreClusterView cluster(ClusterNames names, UntypedStoreCluster cluster) {
    return StoreClusterView.of(cluster, status(names, cluster));
  }

  private OwnedObjects belongings(
      ClusterNames names,
      KubernetesReader.Belongings read,
      AuxiliaryView beside,
      SpecFields fields) {
    SortedMap<String, PodView> pods = new TreeMap<>();
    read.pods().stream()
        .map(Views::of)
        .filter(pod -> names.ordinal(pod.name()).isPresent())
        .forEach(pod -> pods.put(pod.name(), pod));
    SortedMap<String, VolumeView> volumes = new TreeMap<>();
    read.volumes().stream()
        .map(claim -> VolumeViews.of(names, claim, nodeWatch.place(claim)))
        .forEach(volume -> volumes.put(volume.name(), volume));
    return new OwnedObjects(
        read.statefulSet().map(Views::of),
        read.genesis().map(words.genesis()),
        pods,
        PodBlockers.of(read.pods(), nodeWatch.nodes(), read.refusals(), clock.instant()),
        volumes,
        Stream.<Stream<? extends HasMetadata>>of(
                read.others().stream(), read.statefulSet().stream(), read.genesis().stream())
            .<HasMetadata>flatMap(Function.identity())
            .map(object -> Views.of(names, object, words.hashAnnotation()))
            .toList(),
        SecretView.byName(read.others()),
        Views.sources(read.sources(), read.others()),
        read.unreadable(),
        read.tasks(),
        beside,
        Views.minAvailable(read.others()),
        fields);
  }

  private ClusterView view(ClusterNames names, RecentReads.Found found, ClusterMemory memory) {
    StoreClusterView cluster = found.cluster();
    OwnedObjects belongings = found.belongings();
    StoreAccess access = StoreAccess.of(names, belongings.secrets());
    TimingStatus timing = cluster.status().timing();
    SortedMap<String, Answer<MemberReport>> answers =
        stopsForRestore(found)
            ? MemberPoll.skip(belongings.pods().keySet(), "it is stopping for a restore")
            : members.ask(
                belongings.pods().values(), access, timing == null ? 0 : timing.electionMillis());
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
            .specFields(belongings.specFields())
            .status(cluster.status())
            .annotations(cluster.annotations())
            .tasks(belongings.tasks())
            .statefulSet(belongings.statefulSet())
            .genesis(belongings.genesis())
            .pods(belongings.pods())
            .hindrances(belongings.hindrances())
            .volumes(belongings.volumes())
            .nodes(nodeWatch.nodes())
            .platform(platform)
            .objects(belongings.objects())
            .secrets(belongings.secrets())
            .sources(belongings.sources())
            .unreadable(belongings.unreadable())
            .answers(answers)
            .leader(
                hasSite
                    ? Optional.empty()
                    : members.leader(
                        answers,
                        belongings.pods(),
                        MemberPoll.Known.of(cluster.annotations(), cluster.status(), memory),
                        access))
            .memory(memory)
            .helpers(AuxiliaryReader.withReports(belongings.helpers()))
            .sites(SitesView.NONE)
            .build();
    return hasSite ? SitePoll.complete(members, local, belongings.minAvailable()) : local;
  }

  /// A request to a pod that has just lost its network waits for its whole deadline, and would prolong the outage.
  private static boolean stopsForRestore(RecentReads.Found found) {
    RestoreStatus restore = found.cluster().status().restore();
    return restore != null
        && restore.phase() == RestoreStatus.Phase.RUNNING
        && found.belongings().statefulSet().filter(set -> set.replicas() == 0).isPresent();
  }

  /// Complains once of what is not understood: it may stay there, if somebody else has written it.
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
