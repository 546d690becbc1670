package io.coxswain.operator.view;

import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberReport;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The input of one reconcile: a snapshot of a cluster's state, read live.
///
/// @param now the wall-clock time of the observation, for timestamps
/// @param upMillis the monotonic time of the observation, for measuring waits
/// @param names the names of the cluster's objects
/// @param uid the StoreCluster's UID
/// @param generation its metadata.generation
/// @param resourceVersion its resourceVersion, the precondition of the status write
/// @param spec the part of the spec that could be parsed
/// @param specProblems the spec's validation errors, field by field
/// @param specFields the fields that the spec uses, and those that an older CRD has pruned
/// @param status the last written status, which records the initial members and the running
///     operation
/// @param annotations the user's requests made through annotations
/// @param tasks the unfinished StoreTasks of this cluster, oldest first; empty if they could not be
///     listed
/// @param statefulSet the StatefulSet, if it exists
/// @param genesis the genesis ConfigMap, if it exists
/// @param pods the member pods, by name
/// @param podBlockers the known reasons why pods cannot be created or started, by pod
/// @param volumes the PVCs, by name
/// @param nodes all Kubernetes nodes, by name; empty if unknown
/// @param platform the Kubernetes cluster's requirements for pods
/// @param objects the other existing objects whose names this cluster uses
/// @param secrets the contents of the Secrets among those objects, by name
/// @param sources the externally provided certificates
/// @param unreadable the objects that could not be read, with the API server's error
/// @param answers each member's status response, by pod
/// @param leader the leader; empty if none is known, although one may exist
/// @param memory the state carried over from earlier reconciles
/// @param helpers the pods that back up, restore and import
/// @param sites the other sites
@RecordBuilder
public record ClusterView(
    Instant now,
    long upMillis,
    ClusterNames names,
    String uid,
    long generation,
    String resourceVersion,
    StoreClusterSpec spec,
    List<String> specProblems,
    SpecFields specFields,
    StoreClusterStatus status,
    UserAnnotations annotations,
    Optional<List<TaskView>> tasks,
    Optional<StatefulSetView> statefulSet,
    Optional<GenesisView> genesis,
    SortedMap<String, PodView> pods,
    SortedMap<String, String> podBlockers,
    SortedMap<String, VolumeView> volumes,
    Map<String, NodeView> nodes,
    Platform platform,
    List<ObjectView> objects,
    Map<String, SecretView> secrets,
    CertificateSources sources,
    Map<ObjectView.Key, String> unreadable,
    SortedMap<String, MemberCallResult<MemberReport>> answers,
    Optional<LeaderView> leader,
    ClusterMemory memory,
    AuxiliaryView helpers,
    SitesView sites)
    implements ClusterViewBuilder.With {
  public ClusterView {
    pods = new TreeMap<>(pods);
    podBlockers = new TreeMap<>(podBlockers);
    volumes = new TreeMap<>(volumes);
    answers = new TreeMap<>(answers);
    nodes = Map.copyOf(nodes);
    tasks = tasks.map(List::copyOf);
    objects = List.copyOf(objects);
    secrets = Map.copyOf(secrets);
    unreadable = Map.copyOf(unreadable);
    specProblems = List.copyOf(specProblems);
  }

  /// Returns this view with the monotonic clock advanced and the memory replaced.
  public ClusterView advancedBy(Duration elapsed, ClusterMemory remembered) {
    return withUpMillis(upMillis + elapsed.toMillis()).withMemory(remembered);
  }

  /// The value of `spec.site`, if it is set.
  public Optional<SiteSpec> site() {
    return Optional.ofNullable(spec.site());
  }

  /// Whether `spec.site.leave` is set.
  public boolean isSiteLeaving() {
    return site().filter(SiteSpec::leaves).isPresent();
  }

  /// The settings with which the operator connects to the members.
  public StoreAccess storeAccess() {
    return StoreAccess.of(names, secrets);
  }

  /// The leader, if a quorum confirmed it during this observation. Disruptive steps require a
  /// confirmed leader.
  public Optional<LeaderView> confirmedLeader() {
    return leader.filter(LeaderView::confirmed);
  }

  /// The member list as the confirmed leader has applied it; empty if unknown.
  public Optional<MemberReport.Membership> membership() {
    return confirmedLeader().map(leading -> leading.report().membership());
  }

  /// The member list by pod name, in ordinal order. Members that do not run in this StoreCluster's
  /// pods are omitted. Empty if the member list is unknown.
  public Map<String, MemberReport.Listed> membersByPod() {
    SortedMap<String, MemberReport.Listed> byPod = new TreeMap<>(ClusterNames.BY_ORDINAL);
    membership()
        .ifPresent(list ->
            list.members()
                .forEach(member -> podOf(member).ifPresent(pod -> byPod.put(pod, member))));
    return byPod;
  }

  /// The pod of a member; empty if the member does not run in this StoreCluster's pods.
  public Optional<String> podOf(MemberReport.Listed member) {
    if (spec.site() != null) {
      return SiteUrls.podOf(this, spec.site(), member);
    }
    for (String url : member.peerUrls()) {
      Optional<String> pod = names.podOfPeerUrl(url);
      if (pod.isPresent()) {
        return pod;
      }
    }
    return Optional.empty();
  }

  /// The members that do not run in this StoreCluster's pods: they are in another site, or were
  /// added or moved manually. They count towards the quorum, and the operator does not manage them.
  /// Empty if the member list is unknown.
  public List<MemberReport.Listed> nonLocalMembers() {
    return membership().stream()
        .flatMap(list -> list.members().stream())
        .filter(member -> podOf(member).isEmpty())
        .toList();
  }

  /// The reports of the listed members in other sites that respond.
  public Stream<MemberReport> remoteReports() {
    return nonLocalMembers().stream().flatMap(member -> sites.report(member.memberId()).stream());
  }

  /// The reports of all listed members that respond, here and in other sites.
  public Stream<MemberReport> memberReports() {
    return Stream.concat(
        membersByPod().entrySet().stream()
            .flatMap(member ->
                report(member.getKey()).stream()
                    .filter(report -> report.memberId().equals(member.getValue().memberId()))),
        remoteReports());
  }

  /// The status reported by a pod's member; empty if it did not respond.
  public Optional<MemberReport> report(String pod) {
    return Optional.ofNullable(answers.get(pod)).flatMap(MemberCallResult::response);
  }

  /// The survivor's report from before a quorum recovery. Empty if the survivor did not respond or
  /// already has a new cluster ID.
  public Optional<MemberReport> survivorReportBefore(RecoveryStatus recovery) {
    return report(recovery.survivor())
        .filter(report -> report.clusterId().toString().equals(recovery.lostClusterId()));
  }

  /// Whether a pod exists, is Ready and is not terminating.
  public boolean isReady(String pod) {
    return Optional.ofNullable(pods.get(pod))
        .filter(found -> found.ready() && !found.deleting())
        .isPresent();
  }

  /// An existing object whose name this cluster uses.
  public Optional<ObjectView> object(String kind, String name) {
    return objects.stream()
        .filter(object -> object.kind().equals(kind) && object.name().equals(name))
        .findFirst();
  }

  /// The role in a primary and standby pair that the leader reports, or else the last known one.
  public Optional<StandbyStatus.Role> role() {
    return confirmedLeader()
        .filter(_ -> unexpectedClusterId().isEmpty())
        .map(leading -> leading.report().role())
        .or(() -> Optional.ofNullable(status.standby()).map(StandbyStatus::role));
  }

  /// Whether a PVC was created for this StoreCluster or adopted by it.
  public boolean owns(VolumeView volume) {
    return volume.ownerUid().equals(Optional.of(uid));
  }

  /// Whether an object belongs to this StoreCluster.
  public boolean owns(ObjectView object) {
    return object.ownerUid().equals(Optional.of(uid));
  }

  /// Whether an object was left by an earlier StoreCluster of this name and may be adopted.
  public boolean mayAdopt(ObjectView object) {
    return RetainedSecret.of(this, object)
        .map(fate -> fate == RetainedSecret.ADOPT)
        .orElseGet(() -> object.orphan() && spec.storage().adopts());
  }

  /// Whether this StoreCluster neither owns an object nor may adopt it.
  public boolean isForeign(ObjectView object) {
    return !owns(object) && !mayAdopt(object);
  }

  /// The users and roles that a confirmed leader has reported in this observation.
  public Optional<AuthState> confirmedAuth() {
    return confirmedLeader().flatMap(LeaderView::auth);
  }

  /// The users and roles from the leader, or else the last ones read. Empty if they were never
  /// read.
  public Optional<AuthState> lastKnownAuth() {
    return leader
        .flatMap(LeaderView::auth)
        .or(() -> memory.auth().map(ClusterMemory.CachedAuth::state));
  }

  /// Whether a pod's member has been unresponsive for at least `duration`.
  public boolean isUnresponsiveFor(PodView pod, Duration duration) {
    long since = memory.silentSinceMillis().getOrDefault(pod.uid(), upMillis);
    return upMillis - since >= duration.toMillis();
  }

  /// Whether every voter has been healthy and ready, without a restart, for at least `duration`.
  public boolean votersHealthyFor(Duration duration) {
    return memory
        .votersHealthy()
        .filter(steady -> steady.starts().equals(voterIncarnations()))
        .filter(steady -> upMillis - steady.sinceMillis() >= duration.toMillis())
        .isPresent();
  }

  /// A set that changes when a voter restarts between two observations. It holds each voter's pod
  /// UID and restart count. With sites, it also holds the boot IDs of remote members and all peer
  /// URLs.
  public Set<String> voterIncarnations() {
    Stream<String> local =
        membersByPod().entrySet().stream()
            .filter(member -> !member.getValue().learner())
            .flatMap(member -> Optional.ofNullable(pods.get(member.getKey())).stream())
            .map(pod -> pod.uid() + "/" + pod.restarts());
    Stream<String> urls =
        site().flatMap(_ -> membership()).stream()
            .flatMap(list -> list.members().stream())
            .flatMap(member -> member.peerUrls().stream());
    return Stream.of(
            local, remoteReports().map(report -> "boot/" + report.forSites().bootId()), urls)
        .flatMap(Function.identity())
        .collect(Collectors.toSet());
  }

  /// The leader's cluster ID, if it differs from the recorded one and the change was neither
  /// requested nor accepted. This happens after a manual quorum recovery or restore.
  public Optional<String> unexpectedClusterId() {
    return leader
        .filter(leading ->
            status
                .openRecovery()
                .filter(recovery -> recovery.survivor().equals(leading.pod()))
                .isEmpty())
        .map(leading -> leading.report().clusterId().toString())
        .filter(id -> status.clusterId() != null && !id.equals(status.clusterId()))
        .filter(id -> !annotations.acceptedClusterId().equals(Optional.of(id)));
  }

  /// Whether no member is known to have run, and no adopted volume is known to hold a member.
  public boolean isUnstarted() {
    return statefulSet.isEmpty()
        && pods.isEmpty()
        && status.clusterId() == null
        && !hasFormed()
        && volumes.values().stream().noneMatch(VolumeView::wasProvidedByUser);
  }

  /// Whether the status records that all initial members have joined.
  public boolean bootstrapped() {
    return Boolean.TRUE.equals(status.bootstrapped());
  }

  /// Whether all initial members have ever joined. If the status was lost, a PVC annotated with a
  /// member ID proves that they have.
  public boolean hasFormed() {
    if (bootstrapped()) {
      return true;
    }
    boolean proof =
        volumes.values().stream().anyMatch(volume -> owns(volume) && volume.memberId().isPresent());
    List<MemberReport.Listed> voters =
        membersByPod().values().stream().filter(member -> !member.learner()).toList();
    boolean joined = !voters.isEmpty() && voters.stream().allMatch(MemberReport.Listed::hasStarted);
    return proof || joined;
  }
}
