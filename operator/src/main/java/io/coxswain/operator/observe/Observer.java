package io.coxswain.operator.observe;

import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.AuxiliaryView;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ClusterViewBuilder;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.Platform;
import io.coxswain.operator.view.SitesView;
import io.coxswain.operator.view.StoreAccess;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Builds a [ClusterView]. Members are always polled live. Kubernetes objects come from the last
/// read while that is still valid, and otherwise from the API server.
public abstract class Observer {

  private final MemberPoll members;
  private final InstantSource clock;
  private final Platform platform;
  private final LongSupplier upMillis;
  private final RecentReads recent = new RecentReads();

  /// @param upMillis a monotonic clock, in milliseconds
  Observer(MemberPoll members, InstantSource clock, LongSupplier upMillis, Platform platform) {
    this.platform = platform;
    this.members = members;
    this.clock = clock;
    this.upMillis = upMillis;
  }

  /// Reads a StoreCluster and its objects. Returns empty if it is deleted or being deleted.
  abstract Optional<RecentReads.Found> readLive(ClusterNames names);

  /// Like [#readLive], but reads only the StoreCluster and not the objects that it owns.
  abstract Optional<RecentReads.Found> readResourceOnly(ClusterNames names);

  abstract StoreClusterView parseCluster(ClusterNames names, UntypedStoreCluster cluster);

  abstract Map<String, NodeView> nodes();

  /// Adds the current report of each running auxiliary pod.
  abstract AuxiliaryView withReports(AuxiliaryView pods);

  /// The time on the clock of [ClusterView#upMillis].
  public long upMillis() {
    return upMillis.getAsLong();
  }

  /// Observes a cluster. Returns empty if the StoreCluster is deleted or being deleted.
  ///
  /// @param memory looks up the memory of a StoreCluster by its UID
  public Optional<ClusterView> observe(ClusterNames names, Function<String, ClusterMemory> memory) {
    return recent
        .get(names, upMillis.getAsLong())
        .or(() -> read(names))
        .map(found -> buildView(names, found, memory.apply(found.cluster().uid())));
  }

  private Optional<RecentReads.Found> read(ClusterNames names) {
    long readId = recent.beginRead(names, upMillis.getAsLong());
    Optional<RecentReads.Found> found = readLive(names);
    found.ifPresent(read -> recent.completeRead(names, readId, read));
    return found;
  }

  /// Whether the next view will use cached Kubernetes objects. The operator must not base a write
  /// on such a view.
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
  public void onStatusWritten(ClusterNames names, UntypedStoreCluster updated) {
    recent.onStatusWritten(names, parseCluster(names, updated));
  }

  /// Observes only the StoreCluster, which works even when its other objects cannot be read.
  /// Returns empty if it is deleted or being deleted.
  public Optional<ClusterView> observeResourceOnly(ClusterNames names) {
    return readResourceOnly(names).map(found -> buildView(names, found, ClusterMemory.EMPTY));
  }

  ClusterView buildView(ClusterNames names, RecentReads.Found found, ClusterMemory memory) {
    StoreClusterView cluster = found.cluster();
    OwnedObjects owned = found.ownedObjects();
    StoreAccess access = StoreAccess.of(names, owned.secrets());
    TimingStatus timing = cluster.status().timing();
    SortedMap<String, MemberCallResult<MemberReport>> answers =
        isStoppingForRestore(found)
            ? MemberPoll.notPolledResults(owned.pods().keySet(), "it is stopping for a restore")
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
            .nodes(nodes())
            .platform(platform)
            .objects(owned.objects())
            .secrets(owned.secrets())
            .sources(owned.sources())
            .unreadable(owned.unreadable())
            .answers(answers)
            .leader(
                hasSite
                    ? Optional.empty()
                    : members.findLeader(
                        answers,
                        owned.pods(),
                        MemberPoll.Known.of(cluster.annotations(), cluster.status(), memory),
                        access))
            .memory(memory)
            .helpers(withReports(owned.helpers()))
            .sites(SitesView.NONE)
            .build();
    return hasSite ? SitePoll.addLeaderAndSites(members, local, owned.minAvailable()) : local;
  }

  /// Members that are stopping for a restore are not polled. A request to a pod that has just lost
  /// its network waits for its whole deadline, and would prolong the outage.
  private static boolean isStoppingForRestore(RecentReads.Found found) {
    RestoreStatus restore = found.cluster().status().restore();
    return restore != null
        && restore.phase() == RestoreStatus.Phase.RUNNING
        && found.ownedObjects().statefulSet().filter(set -> set.replicas() == 0).isPresent();
  }
}
