package io.coxswain.operator.view;

import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.AuthState;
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

/// Everything one pass decides from: the world at one moment, read live.
///
/// @param now when it was read, by the wall clock: for status only
/// @param upMillis when it was read, by a clock that never jumps: for waiting
/// @param names what things are called
/// @param uid the StoreCluster's UID
/// @param generation its metadata.generation
/// @param resourceVersion its resourceVersion: precondition of the status write
/// @param spec what is wanted, as far as it can be understood
/// @param specProblems what is wrong with the spec, field by field; empty: nothing
/// @param specFields the fields that the spec uses, and those that an older CRD has pruned
/// @param status what was last written; holds the latched birth and the change in flight
/// @param annotations what the user asks for beside the spec
/// @param tasks the unfinished StoreTasks of this cluster, oldest first; empty if they could not be listed
/// @param statefulSet empty: there is none
/// @param genesis the genesis ConfigMap; empty: there is none
/// @param pods by name
/// @param hindrances why pods don't run or don't even exist, by pod; empty: nothing is known to hinder
///     any
/// @param volumes by name
/// @param nodes all nodes of the Kubernetes cluster by name; empty: they are not known
/// @param platform what the Kubernetes cluster expects of pods
/// @param objects everything else with a name that this cluster needs
/// @param secrets what those of them hold that are Secrets, by name
/// @param sources the certificates that others provide
/// @param unreadable the objects that the API server does not show, with its words
/// @param answers what each pod's member answered, by pod
/// @param leader the member that leads; empty: none is known, which is not the same as none
/// @param memory since when things are so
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
    SortedMap<String, String> hindrances,
    SortedMap<String, VolumeView> volumes,
    Map<String, NodeView> nodes,
    Platform platform,
    List<ObjectView> objects,
    Map<String, SecretView> secrets,
    CertificateSources sources,
    Map<ObjectView.Key, String> unreadable,
    SortedMap<String, Answer<MemberReport>> answers,
    Optional<LeaderView> leader,
    ClusterMemory memory,
    AuxiliaryView helpers,
    SitesView sites)
    implements ClusterViewBuilder.With {
  public ClusterView {
    pods = new TreeMap<>(pods);
    hindrances = new TreeMap<>(hindrances);
    volumes = new TreeMap<>(volumes);
    answers = new TreeMap<>(answers);
    nodes = Map.copyOf(nodes);
    tasks = tasks.map(List::copyOf);
    objects = List.copyOf(objects);
    secrets = Map.copyOf(secrets);
    unreadable = Map.copyOf(unreadable);
    specProblems = List.copyOf(specProblems);
  }

  /// The same world after some time in which nothing has changed.
  public ClusterView later(Duration passed, ClusterMemory remembered) {
    return withUpMillis(upMillis + passed.toMillis()).withMemory(remembered);
  }

  /// `spec.site`.
  public Optional<SiteSpec> site() {
    return Optional.ofNullable(spec.site());
  }

  /// Whether `spec.site.leave` is set.
  public boolean siteLeaves() {
    return site().filter(SiteSpec::leaves).isPresent();
  }

  /// How its members are reached.
  public StoreAccess access() {
    return StoreAccess.of(names, secrets);
  }

  /// The leader, if a quorum has confirmed it during this observation. Nothing disruptive is ever
  /// done without.
  public Optional<LeaderView> confirmedLeader() {
    return leader.filter(LeaderView::confirmed);
  }

  /// The member list as the confirmed leader has applied it; empty: unknown.
  public Optional<MemberReport.Membership> membership() {
    return confirmedLeader().map(leading -> leading.report().membership());
  }

  /// The listed members by pod, in the order of their ordinals; a member whose peer URL isn't one of
  /// ours is left out. Empty if the list is unknown.
  public Map<String, MemberReport.Listed> membersByPod() {
    SortedMap<String, MemberReport.Listed> byPod = new TreeMap<>(ClusterNames.BY_ORDINAL);
    membership()
        .ifPresent(list ->
            list.members()
                .forEach(member -> podOf(member).ifPresent(pod -> byPod.put(pod, member))));
    return byPod;
  }

  /// The pod of a member; empty if its peer URL isn't one of ours.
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

  /// The members whose peer URL is none of ours: in another site, added by hand, or moved. They count, and the operator
  /// never changes them. Empty if the list is unknown.
  public List<MemberReport.Listed> membersElsewhere() {
    return membership().stream()
        .flatMap(list -> list.members().stream())
        .filter(member -> podOf(member).isEmpty())
        .toList();
  }

  /// The reports of the listed members in other sites that respond.
  public Stream<MemberReport> remoteReports() {
    return membersElsewhere().stream().flatMap(member -> sites.report(member.memberId()).stream());
  }

  /// The reports of all listed members that respond, here and in other sites.
  public Stream<MemberReport> listedReports() {
    return Stream.concat(
        membersByPod().entrySet().stream()
            .flatMap(member ->
                report(member.getKey()).stream()
                    .filter(report -> report.memberId().equals(member.getValue().memberId()))),
        remoteReports());
  }

  /// What the member in a pod says of itself; empty: it doesn't answer.
  public Optional<MemberReport> report(String pod) {
    return Optional.ofNullable(answers.get(pod)).flatMap(Answer::answer);
  }

  /// What the survivor of a lost quorum says before it goes on alone; empty: it doesn't answer, or goes on already.
  public Optional<MemberReport> reportBefore(RecoveryStatus recovery) {
    return report(recovery.survivor())
        .filter(report -> report.clusterId().toString().equals(recovery.lostClusterId()));
  }

  /// Whether a pod is there, serves, and is to stay.
  public boolean isReady(String pod) {
    return Optional.ofNullable(pods.get(pod))
        .filter(found -> found.ready() && !found.deleting())
        .isPresent();
  }

  /// Whether a volume was made for this StoreCluster, or taken over by it.
  public boolean owns(VolumeView volume) {
    return volume.ownerUid().equals(Optional.of(uid));
  }

  /// Whether an object belongs to this StoreCluster.
  public boolean owns(ObjectView object) {
    return object.ownerUid().equals(Optional.of(uid));
  }

  /// Whether an object was left by an earlier StoreCluster of this name, and the user wants what that one has left.
  public boolean mayTake(ObjectView object) {
    return RetainedSecret.of(this, object)
        .map(fate -> fate == RetainedSecret.ADOPT)
        .orElseGet(() -> object.orphan() && spec.storage().adopts());
  }

  /// Whether an object is somebody else's, and stays so.
  public boolean isForeign(ObjectView object) {
    return !owns(object) && !mayTake(object);
  }

  /// All users and roles; while nobody leads, as they were seen last. Empty: they never were.
  public Optional<AuthState> lastKnownAuth() {
    return leader
        .flatMap(LeaderView::auth)
        .or(() -> memory.auth().map(ClusterMemory.SeenAuth::state));
  }

  /// Whether the member of a pod has not answered for so long.
  public boolean silentFor(PodView pod, Duration duration) {
    long since = memory.silentSinceMillis().getOrDefault(pod.uid(), upMillis);
    return upMillis - since >= duration.toMillis();
  }

  /// Whether every voter has been healthy and ready for so long, none of them restarted since.
  public boolean votersHealthyFor(Duration duration) {
    return memory
        .votersHealthy()
        .filter(steady -> steady.starts().equals(voterStarts()))
        .filter(steady -> upMillis - steady.sinceMillis() >= duration.toMillis())
        .isPresent();
  }

  /// Tells a voter that was restarted between two looks from one that was not: the UID of its pod, and how often its container was
  /// started, of each voter that has a pod. With sites, also the boot IDs of remote members, and all peer URLs.
  public Set<String> voterStarts() {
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

  /// The cluster that the members belong to now, if it is neither the one they belonged to nor one that
  /// was asked for: a quorum that was recovered by hand, or data that was put back.
  public Optional<String> strangeClusterId() {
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

  /// Whether status says that the cluster has once worked with all its first members.
  public boolean bootstrapped() {
    return Boolean.TRUE.equals(status.bootstrapped());
  }

  /// Whether all first members have joined, now or before. A volume that a member has joined from is
  /// proof of it where status was lost.
  public boolean hasFormed() {
    if (bootstrapped()) {
      return true;
    }
    boolean proof =
        volumes.values().stream().anyMatch(volume -> owns(volume) && volume.memberId().isPresent());
    List<MemberReport.Listed> founders =
        membersByPod().values().stream().filter(member -> !member.learner()).toList();
    boolean joined =
        !founders.isEmpty() && founders.stream().allMatch(MemberReport.Listed::started);
    return proof || joined;
  }
}
