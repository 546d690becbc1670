package io.coxswain.operator.model;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.assess.rollout.MaintenanceWindow;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.observe.ModelObserver;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MembershipChange;
import io.coxswain.operator.storeclient.SpaceSettings;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.GenesisView;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.VolumeView;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/// The [Workload] whose state tests set directly. It rejects the writes that the real API server and
/// the real leader reject, and records those that violate an invariant.
public final class ModelActs implements Workload {
  /// As the spec asks for where it says nothing.
  private static final long STABLE_MILLIS = 10_000;

  private final ModelCluster cluster;
  final Set<String> crimes = new LinkedHashSet<>();
  final ModelVolumeActs volumes;
  final ModelPorts ports;

  /// False while a deposed operator writes from an old view. A fresh step must never request what
  /// the leader has to reject.
  boolean fresh = true;

  public ModelActs(ModelCluster cluster) {
    this.cluster = cluster;
    this.volumes = new ModelVolumeActs(cluster, crimes::add);
    this.ports = new ModelPorts(cluster, crimes::add);
  }

  /// What was done that must never be done.
  public List<String> crimes() {
    return Stream.concat(crimes.stream(), cluster.recovery.rivals().stream()).toList();
  }

  /// The volumes of members that the operator removed, which it forgot to delete.
  public List<String> litter() {
    return volumes.litter();
  }

  /// A person may be asked only for volumes of members that the operator did not remove.
  void demandStrangersWork(List<String> kept) {
    litter()
        .forEach(volume ->
            demand(
                !kept.contains(volume), "left %s, whose member it removed, to a person", volume));
  }

  @Override
  public SortedMap<String, PodView> pods() {
    return ModelViews.pods(cluster);
  }

  @Override
  public Map<String, NodeView> nodes() {
    return cluster.nodes.all();
  }

  @Override
  public StoreAdmin admin() {
    return new ModelAdmin(cluster);
  }

  void demandNotPaused(Step step) {
    demand(!cluster.paused || !fresh, "did %s while changes were paused", step.key());
  }

  @Override
  public void check(Step step, ClusterView view) {
    if (ModelHelpers.STEPS.contains(step.getClass())) {
      cluster.helpers.steps.add(step.getClass());
    }
    switch (step) {
      case Step.BeginOperation(OperationStatus operation) -> announce(operation);
      case Step.BeginRecovery(var recovery) -> {
        boolean isolated = cluster.copies.isIsolated(recovery.survivor());
        demand(isolated || !cluster.hasQuorum(), "gave up a quorum that there is");
        Optional.ofNullable(recovery.supersededVolumes()).ifPresent(volumes.announced::addAll);
      }
      case Step.BeginTask(var answer) ->
          demand(
              !cluster.tasks.repeatsDestruction(answer.task()),
              "ran %s again",
              answer.task().name());
      case Step.SetVersion(var version) -> cluster.levels.checkVersion(version, crimes::add);
      case Step.UpdateTemplate _ -> cluster.levels.checkTemplateUpdate(crimes::add);
      case Step.ChangeUsers(var task) when task.disablesAuth() && cluster.users.isEnabled() -> {
        demandPrimary();
        demand(
            Optional.ofNullable(view.spec().auth())
                .filter(auth -> !auth.judgesCallers())
                .isPresent(),
            "disabled authentication unasked");
      }
      case Step.ChangeUsers _, Step.ChangeLimits _ -> demandPrimary();
      case Step.SetRestore(var restore) -> {
        demand(
            !restore.message().contains("cancelled")
                || cluster.tasks.open().stream()
                    .noneMatch(task -> task.uid().equals(restore.taskUid())),
            "cancelled a restore that is still requested");
        if (restore.phase() == RestoreStatus.Phase.SUCCEEDED) {
          volumes.leaveAllToAPerson();
        }
      }
      default -> {}
    }
  }

  private void demandPrimary() {
    demand(cluster.helpers.role == StandbyStatus.Role.PRIMARY, "wrote to a standby");
  }

  @Override
  public Outcome delete(PodView pod) {
    boolean givenUp = cluster.status.openRecovery().isPresent() && !cluster.hasQuorum();
    boolean works =
        cluster.runs(pod.name())
            && cluster.member(pod.name()).isPresent()
            && !givenUp
            && cluster.copies.mayServe(pod)
            && cluster.volumes.values().stream().noneMatch(VolumeView::isRestored);
    demand(!works || !fresh, "deleted %s, which ran", pod.name());
    return takeAway(pod);
  }

  @Override
  public Outcome delete(VolumeView volume) {
    return volumes.delete(volume);
  }

  Outcome deleteStatefulSet() {
    boolean works =
        cluster.members.stream().allMatch(member -> member.started)
            && cluster.hasQuorum()
            && cluster.leaderConfirmed;
    demand(!works || !fresh, "took all pods of a cluster that works");
    cluster.setReplicas = Optional.empty();
    return new Outcome.Done();
  }

  Outcome changeMembers(long index, MembershipChange change) {
    return switch (change) {
      case MembershipChange.AddLearner(String url) -> add(url, index);
      case MembershipChange.Promote(MemberId id) -> promote(podOf(id), id, index);
      case MembershipChange.Remove(MemberId id) -> remove(podOf(id), id, index);
      case MembershipChange.ChangePeerUrl(MemberId id, String url) -> {
        Optional<ModelMember> member = cluster.member(id);
        yield change(
            index, member.isPresent(), () -> member.orElseThrow().tls = Encryption.isTls(url));
      }
    };
  }

  private String podOf(MemberId id) {
    return cluster.member(id).map(member -> member.pod).orElse("an unknown member");
  }

  Outcome orphan() {
    cluster.setReplicas = Optional.empty();
    cluster.orphaned = true;
    cluster.objects.remove(ModelCluster.SET);
    return new Outcome.Done();
  }

  Outcome create(StatefulSet set) {
    if (cluster.setReplicas.isPresent() || cluster.status.version() == null) {
      return new Outcome.NotDone("it exists, or its StoreCluster doesn't any more");
    }
    StatefulSetView parsed = ModelObserver.parse(set);
    cluster.setReplicas = Optional.of(parsed.replicas());
    cluster.setMadeFrom = parsed.madeFrom();
    cluster.disks.setClaimTemplate(set.getSpec().getVolumeClaimTemplates().getFirst());
    cluster.orphaned = false;
    retemplate(set);
    return new Outcome.Done();
  }

  Outcome moveLeader(MemberId to) {
    boolean heir = cluster.member(to).filter(m -> m.up && !m.learner).isPresent();
    demand(heir || !fresh, "moved the lead to %s, which can't lead", podOf(to));
    if (!cluster.hasQuorum() || !heir) {
      return new Outcome.NotDone("no quorum");
    }
    cluster.leader = Optional.of(to);
    cluster.term++;
    return new Outcome.Done();
  }

  Outcome updateTemplate(StatefulSetView present, PodTemplateSpec template) {
    if (!present.resourceVersion().equals("" + cluster.setVersion)) {
      return new Outcome.NotDone("the StatefulSet has changed");
    }
    StatefulSet set = Objects.requireNonNull(cluster.statefulSet);
    set.getSpec().setTemplate(template);
    retemplate(set);
    return new Outcome.Done();
  }

  private void retemplate(StatefulSet set) {
    StatefulSetView parsed = ModelObserver.parse(set);
    cluster.statefulSet = set;
    cluster.setTemplate = parsed.template();
    cluster.setImage = parsed.image();
    cluster.setTemplateJson = parsed.templateJson();
    cluster.setEdited = false;
    cluster.nodes.podsFrom(cluster.requests.view().spec().pod());
    cluster.setVersion++;
  }

  /// The disruption budget has the last word; what it lets through may take neither the quorum nor a leader by surprise.
  @Override
  public Outcome evict(PodView pod) {
    long ready = cluster.podReady.values().stream().filter(isReady -> isReady).count();
    if (cluster.minAvailable > 0 && pod.ready() && ready <= cluster.minAvailable) {
      return new Outcome.NotDone("it would violate the pod's disruption budget");
    }
    boolean quorum = cluster.hasQuorum();
    boolean led =
        cluster
            .member(pod.name())
            .filter(m -> cluster.leader.equals(Optional.of(m.id)))
            .isPresent();
    boolean several = cluster.voters().size() > 1;
    demandLeaveToRestart(pod);
    Outcome outcome = takeAway(pod);
    if (fresh && several && outcome instanceof Outcome.Done) {
      demand(!quorum || cluster.hasQuorum(), "took the quorum with %s", pod.name());
      demand(!led, "restarted the leader %s without a word", pod.name());
      List<ModelMember> staying =
          cluster.voters().stream()
              .filter(voter -> pod.ready() && voter.up && !voter.pod.equals(pod.name()))
              .toList();
      demand(
          staying.stream()
              .noneMatch(from ->
                  staying.stream().anyMatch(to -> to != from && from.cannotDial.contains(to.pod))),
          "restarted %s although the other voters do not all reach each other",
          pod.name());
    }
    return outcome;
  }

  /// One at a time, and when the user lets it, or asks for it.
  private void demandLeaveToRestart(PodView pod) {
    boolean asked = cluster.tasks.open().stream().anyMatch(task -> task.spec().restart() != null);
    demand(
        cluster.upMillis - cluster.unrestMillis >= STABLE_MILLIS
            || (asked && !pod.ready())
            || !fresh,
        "restarted %s soon after a voter was missing",
        pod.name());
    demand(
        !isKeptFromRestarting() || asked || !fresh,
        "restarted %s, which the user has kept from it",
        pod.name());
  }

  private boolean isKeptFromRestarting() {
    ClusterView view = ModelViews.of(cluster);
    return view.spec().wantedUpdate().byHand() || MaintenanceWindow.opensAt(view).isPresent();
  }

  private Outcome takeAway(PodView pod) {
    ModelPod present = cluster.pods.get(pod.name());
    if (present == null || !present.uid().equals(pod.uid())) {
      return new Outcome.NotDone("it is another pod");
    }
    if (fresh) {
      volumes.demandCopySurvives(pod.name());
    }
    cluster.deletePod(pod.name());
    cluster.member(pod.name()).ifPresent(member -> member.up = false);
    return new Outcome.Done();
  }

  /// A volume may go only with a member that is still there when the intent is written.
  private void announce(OperationStatus operation) {
    boolean asked =
        cluster.tasks.open().stream()
            .map(task -> task.spec().replaceMember())
            .anyMatch(task -> task != null && task.member().equals(operation.member()));
    demand(
        operation.type() != OperationStatus.Type.REPLACE_MEMBER
            || cluster.lost.isDamaged(operation.member())
            || cluster.nodes.lackFor(operation.member())
            || asked,
        "meant to replace %s, whose data is sound",
        operation.member());
    OperationStatus.Leaving leaving = operation.leaving();
    if (leaving != null && leaving.volumeUid() != null) {
      boolean listed =
          cluster
              .member(operation.member())
              .filter(member -> member.id.toString().equals(leaving.memberId()))
              .isPresent();
      demand(listed, "meant to delete the volume of %s unasked", operation.member());
      volumes.announced.add(leaving.volumeUid());
    }
  }

  Outcome resize(String resourceVersion, int replicas) {
    if (!resourceVersion.equals("" + cluster.setVersion)) {
      return new Outcome.NotDone("the StatefulSet has changed");
    }
    demand(
        replicas > 0
            || cluster.replicas == 0
            || !fresh
            || !cluster.hasQuorum()
            || cluster.copies.isCopy()
            || !cluster.podReady.containsValue(true)
            || cluster.helpers.hasPassedChecks(),
        "stopped a serving quorum for a restore that has not passed its checks");
    for (int ordinal = replicas; ordinal < cluster.setReplicas.orElse(0); ordinal++) {
      String pod = cluster.names.pod(ordinal);
      if (fresh) {
        volumes.demandCopySurvives(pod);
      }
      demand(
          cluster.member(pod).isEmpty()
              || cluster.replicas == 0
              || cluster.copies.isCopy()
              || (replicas == 0 && (!fresh || cluster.status.restore() != null)),
          "took the pod of the member %s away",
          pod);
    }
    for (int ordinal = cluster.setReplicas.orElse(0); ordinal < replicas; ordinal++) {
      demandInvitation(cluster.names.pod(ordinal));
    }
    cluster.setReplicas = Optional.of(replicas);
    cluster.setVersion++;
    return new Outcome.Done();
  }

  /// A pod with an empty volume must never found a second cluster.
  private void demandInvitation(String pod) {
    boolean formed = Boolean.TRUE.equals(cluster.status.bootstrapped());
    boolean joins = formed && cluster.member(pod).filter(member -> !member.started).isPresent();
    if (joins && fresh) {
      demand(
          "existing".equals(cluster.membersConfig.get("initial-cluster-state")),
          "started %s as a founder",
          pod);
      demand(
          cluster.membersConfig.getOrDefault("initial-cluster", "").contains(pod + "="),
          "started %s without its name in the list",
          pod);
    }
  }

  /// The first pods must all read the list that is latched.
  void demandBirthCertificate() {
    List<String> genesis = cluster.genesis.map(GenesisView::members).orElse(List.of());
    demand(genesis.equals(cluster.status.genesis()), "another birth than the latched one");
    demand(
        "new".equals(cluster.membersConfig.get("initial-cluster-state")),
        "founders that were told to join");
    genesis.forEach(pod ->
        demand(
            cluster.membersConfig.getOrDefault("initial-cluster", "").contains(pod + "="),
            "%s was born without being in the list",
            pod));
  }

  private Outcome add(String url, long index) {
    String pod = cluster.names.podOfPeerUrl(url).orElseThrow();
    if (fresh) {
      volumes.demandCurrentSize(pod);
    }
    boolean used = cluster.disks.isWritten(pod);
    demand(!used || !fresh, "added %s onto a volume that was used before", pod);
    boolean room =
        cluster.members.stream().noneMatch(member -> member.learner)
            && cluster.member(pod).isEmpty();
    return change(index, room, () -> cluster.add(pod, true).tls = Encryption.isTls(url));
  }

  private Outcome promote(String pod, MemberId id, long index) {
    Optional<ModelMember> learner = cluster.member(id).filter(member -> member.learner);
    boolean ready =
        learner
            .filter(member -> member.started && member.up)
            .filter(member -> member.matchIndex * 10 >= cluster.lastIndex * 9)
            .isPresent();
    int votersAfter = cluster.voters().size() + 1;
    demand(
        !fresh || cluster.minAvailable >= majority(votersAfter),
        "let %s vote while a drain may leave %s",
        pod,
        cluster.minAvailable);
    boolean lawful =
        ready && (votersAfter <= 2 || cluster.healthyVoters() >= majority(votersAfter));
    return change(
        index, lawful, () -> learner.orElseThrow(() -> new AssertionError(pod)).learner = false);
  }

  private Outcome remove(String pod, MemberId id, long index) {
    int voters = cluster.voters().size();
    Optional<ModelMember> member = cluster.member(id);
    boolean lawful =
        member.isPresent()
            && !cluster.leader.equals(Optional.of(id))
            && (member.get().learner || othersHaveQuorum(member.get()));
    return change(
        index,
        lawful,
        () -> {
          boolean migrates =
              Optional.ofNullable(cluster.status.operation())
                  .filter(now -> now.type() == OperationStatus.Type.MIGRATE_VOLUME)
                  .isPresent();
          demand(
              !migrates || !fresh || voters > cluster.replicas,
              "left %d full copies of %d while volumes were exchanged",
              voters - 1,
              cluster.replicas);
          if (fresh) {
            volumes.demandAnotherSoundCopy(pod);
          }
          cluster.members.removeIf(m -> m.id.equals(id) && m.pod.equals(pod));
          if (fresh) {
            volumes.retire(pod);
          }
        });
  }

  private boolean othersHaveQuorum(ModelMember leaving) {
    List<ModelMember> others = cluster.voters().stream().filter(voter -> voter != leaving).toList();
    return others.stream().filter(voter -> voter.up).count() >= majority(others.size());
  }

  private static int majority(int voters) {
    return voters / 2 + 1;
  }

  /// The leader judges for itself what it is asked; afterwards the voters must have a healthy quorum.
  private Outcome change(long expectedIndex, boolean lawful, Runnable change) {
    if (expectedIndex != cluster.membershipIndex) {
      demand(!fresh, "named the wrong membership index");
      return new Outcome.NotDone("membership index is " + cluster.membershipIndex);
    }
    if (!lawful || !cluster.hasQuorum()) {
      demand(!fresh, "asked the leader for what it must refuse");
      return new Outcome.NotDone("refused");
    }
    change.run();
    cluster.membershipIndex++;
    cluster.lastIndex++;
    demand(cluster.hasQuorum(), "a membership change took the quorum");
    return new Outcome.Done();
  }

  Outcome configure(String pod, SpaceSettings settings) {
    Optional<ModelMember> member = cluster.member(pod).filter(found -> found.up);
    member.filter(_ -> fresh).ifPresent(found -> volumes.demandRoomForTheData(found, settings));
    member.ifPresent(found -> found.space = settings);
    return member.isPresent() ? new Outcome.Done() : new Outcome.NotDone("connection refused");
  }

  @com.google.errorprone.annotations.FormatMethod
  private void demand(boolean lawful, String crime, Object... about) {
    if (!lawful) {
      crimes.add(crime.formatted(about));
    }
  }
}
