package io.coxswain.operator.model;

import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.api.site.Placement;
import io.coxswain.api.site.Site;
import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.observe.ModelObserver;
import io.coxswain.operator.storeclient.MemberHealth;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.StatefulSetView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// What an observer would see of a [ModelCluster].
public final class ModelViews {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long RESTART_MILLIS = 10_000;

  private ModelViews() {}

  public static ClusterView of(ModelCluster cluster) {
    return new ModelObserver(cluster)
        .observe(cluster.names, cluster.operator::memory)
        .orElseThrow();
  }

  public static Condition condition(StoreClusterStatus status, String type) {
    return find(status, type).orElseThrow();
  }

  /// As `STATUS REASON: MESSAGE`; empty if the status lacks the condition.
  public static String conditionText(StoreClusterStatus status, String type) {
    return find(status, type)
        .map(found -> found.status() + " " + found.reason() + ": " + found.message())
        .orElse("");
  }

  private static Optional<Condition> find(StoreClusterStatus status, String type) {
    List<Condition> all = Objects.requireNonNullElse(status.conditions(), List.of());
    return all.stream().filter(condition -> condition.type().equals(type)).findFirst();
  }

  public static Optional<StatefulSetView> statefulSet(ModelCluster cluster) {
    return cluster.setReplicas.map(replicas ->
        new StatefulSetView(
            "uid-of-set",
            "" + cluster.setVersion,
            replicas,
            cluster.setMadeFrom,
            cluster.setTemplate,
            cluster.setImage,
            cluster.setEdited,
            cluster.setTemplateJson,
            cluster.setVolumesFrom,
            Optional.ofNullable(cluster.setStorage.storageClassName()),
            ByteSize.parse(cluster.setStorage.size()),
            cluster.disks.templateSettings,
            false));
  }

  static SortedMap<String, PodView> pods(ModelCluster cluster) {
    SortedMap<String, PodView> pods = new TreeMap<>();
    cluster.podReady.forEach((pod, ready) ->
        pods.put(pod, cluster.nodes.sidecar.observe(pod(cluster, pod, ready), cluster.upMillis)));
    return pods;
  }

  private static PodView pod(ModelCluster cluster, String name, boolean ready) {
    ModelPod made = Objects.requireNonNull(cluster.pods.get(name));
    Optional<String> ending =
        cluster.lost.isEmptied(name)
            ? Optional.of("exit code 1: the data directory is empty. [DATA_MISSING]")
            : cluster.lost.isDamaged(name)
                ? Optional.of(cluster.lost.lastWords())
                : cluster.recovery.isAway(made)
                    ? Optional.of("exit code 1: another member goes on alone. [CLUSTER_GIVEN_UP]")
                    : cluster.crashing.contains(name)
                        ? Optional.of("exit code 137")
                        : Optional.of(ModelLevels.TOO_NEW)
                            .filter(_ -> cluster.levels.isTooOld(name));
    return new PodView(
        name,
        made.uid(),
        cluster.nodes.of(name),
        Optional.of(name),
        cluster.runs(name) || cluster.lost.isAttempting(name),
        ready && cluster.corruptAlarms.isEmpty() && !made.template().isIsolated(),
        cluster.stuck.contains(made.uid()),
        restarts(cluster, name, made, ending.isPresent()),
        ending,
        made.template(),
        cluster.copies.isCopiedPod(made),
        made.template().transport().acceptsTls());
  }

  /// A store that is not in the member list exits at every start.
  private static int restarts(ModelCluster cluster, String name, ModelPod made, boolean ends) {
    if (cluster.member(name).isEmpty() && !cluster.members.isEmpty()) {
      long attempts = (cluster.upMillis - made.startsAtMillis()) / RESTART_MILLIS;
      return Math.clamp(attempts, 0, cluster.lost.restarts);
    }
    return ends ? cluster.lost.restartsOf(name, made.uid()) : 0;
  }

  static MemberReport report(ModelCluster cluster, ModelMember self) {
    boolean leads = cluster.leader.equals(Optional.of(self.id));
    return new MemberReport(
        cluster.clusterId,
        self.id,
        self.started ? self.pod : "",
        cluster.levels.version(self.pod),
        cluster.levels.report(self.pod),
        new MemberReport.Raft(
            leads,
            cluster.term,
            cluster.leader.orElse(new MemberId(0)),
            leads ? cluster.lastIndex : self.matchIndex - self.missingEntries,
            cluster.term,
            self.learner,
            leads ? progress(cluster, self) : List.of()),
        links(cluster, self),
        2 * NANOS_PER_MILLI,
        NANOS_PER_MILLI,
        Optional.of(cluster.tuning.of(cluster.members)),
        new MemberReport.TimingInForce(
            cluster.epoch,
            cluster.heartbeatMillis * NANOS_PER_MILLI,
            cluster.electionMillis * NANOS_PER_MILLI,
            100 * NANOS_PER_MILLI,
            leads ? acknowledged(cluster, self) : List.of(),
            120 * NANOS_PER_MILLI),
        membership(cluster),
        Optional.of(
            new MemberReport.Space(
                self.space,
                cluster.usedBytes,
                cluster.growthBytesPerHour,
                self.disk,
                new MemberReport.Part(self.keysMebibytes << 20, 100L << 20),
                cluster.members.stream()
                    .filter(member -> member.full)
                    .map(member -> member.id)
                    .toList(),
                cluster.corruptAlarms)),
        Optional.of(cluster.users.state().summary()),
        cluster.users.awaiting.contains(self.pod),
        !cluster.tenants.stored.isEmpty(),
        self.plaintextClients,
        self.warmingUp,
        cluster.helpers.role,
        new MemberReport.ForSites(
            0,
            SiteRecord.of(CoordinationRecord.getDefaultInstance(), cluster.clusterId),
            Placement.getDefaultInstance()),
        new MemberHealth(self.health.build(), self.uptime),
        ModelAlarms.reportedHash(cluster, self));
  }

  private static List<MemberReport.Progress> progress(ModelCluster cluster, ModelMember self) {
    return cluster.members.stream()
        .filter(member -> member != self)
        .map(member ->
            new MemberReport.Progress(member.id, member.matchIndex, member.up, member.learner))
        .toList();
  }

  private static List<MemberReport.Acknowledgement> acknowledged(
      ModelCluster cluster, ModelMember self) {
    return cluster.members.stream()
        .filter(member -> member != self && member.up)
        .map(member -> new MemberReport.Acknowledgement(member.id, cluster.epoch))
        .toList();
  }

  private static List<MemberReport.Link> links(ModelCluster cluster, ModelMember self) {
    return cluster.members.stream()
        .filter(member -> member != self && member.up)
        .map(peer -> cluster.tuning.link(self, peer))
        .toList();
  }

  static MemberReport.Membership membership(ModelCluster cluster) {
    return new MemberReport.Membership(
        cluster.membershipIndex,
        cluster.members.stream()
            .map(member ->
                new MemberReport.Listed(
                    member.id,
                    member.started ? member.pod : "",
                    List.of(
                        member.elsewhere
                            ? (member.tls ? "https" : "http") + "://10.0.0.9:2380"
                            : cluster.copies.home().peerUrl(member.pod, member.tls)),
                    List.of(),
                    member.learner,
                    Site.getDefaultInstance()))
            .toList(),
        cluster.membershipChanging);
  }
}
