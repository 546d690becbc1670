package io.coxswain.operator.multisite;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.assess.MemoryUpdate;
import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.RefusedObjects;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.model.ModelWire;
import io.coxswain.operator.observe.MemberPoll;
import io.coxswain.operator.observe.SitePoll;
import io.coxswain.operator.plan.Planner;
import io.coxswain.operator.resource.DesiredObjects;
import io.coxswain.operator.schema.ReadBack;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.status.StatusAssembler;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.SitesView;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One site's reconcile loop. Observing and acting are separate, so that other sites and faults come between them.
final class SiteOperator {
  static final PlanSettings SETTINGS =
      new PlanSettings(
          "coxswain/store-node",
          "0.3.0",
          List.of(),
          Duration.ofMinutes(1),
          Duration.ofSeconds(30),
          Optional.of("operators"));
  private static final Planner PLANNER = new Planner(SETTINGS);
  private static final int POLL_SECONDS = 10;

  /// Carries every write but those of the sites' record.
  ModelWire wire = ModelWire.sound();

  ModelWire recordWire = ModelWire.sound();

  /// The longest time between a view and the writes that follow from it.
  int delaySecondsMax;

  /// The time of the latest view whose objects were all applied.
  long appliedViewAt;

  long restedAt;
  long lastStepAt;
  private final ModelSite site;
  private final SiteWorld world;
  private boolean running = true;
  private ClusterMemory memory = ClusterMemory.EMPTY;
  private Optional<SiteSteps> observed = Optional.empty();
  private List<Object> watched = List.of();
  private long dueAt;
  private String lastDecision = "";

  SiteOperator(ModelSite site) {
    this.site = site;
    this.world = site.world;
  }

  void stop() {
    world.note("the operator of " + site.name + " stops");
    if (site.hasOpenTurn()) {
      world.reached.add(RarePath.OPERATOR_DOWN_DURING_ITS_TURN);
    }
    running = false;
    observed = Optional.empty();
    memory = ClusterMemory.EMPTY;
  }

  void start() {
    running = true;
  }

  void observe() {
    if (!running || observed.isPresent() || (world.now < dueAt && watched.equals(site.watched()))) {
      return;
    }
    watched = site.watched();
    ClusterView local = site.localView(memory);
    ClusterView view =
        local.site().isPresent()
            ? SitePoll.complete(
                new MemberPoll(new SiteAdmin(site), Runnable::run),
                local,
                site.kubernetes.minAvailable())
            : local.withLeader(localLeader()).withSites(SitesView.NONE);
    String owner = world.groups.isEmpty() ? "" : world.store().coordination().getOwner();
    observed = Optional.of(new SiteSteps(site, view, owner));
    dueAt = world.now + world.random.nextInt(delaySecondsMax + 1);
  }

  private Optional<LeaderView> localLeader() {
    return site.pods().stream()
        .flatMap(pod -> pod.process().stream())
        .filter(StoreMember::leads)
        .findFirst()
        .map(leader ->
            new LeaderView(
                leader.name,
                leader.report(),
                leader.hasLeader(),
                Optional.of(leader.group.users.state()),
                Optional.of(List.of())));
  }

  void act() {
    if (observed.isEmpty() || world.now < dueAt) {
      return;
    }
    SiteSteps steps = observed.get();
    observed = Optional.empty();
    memory = MemoryUpdate.of(steps.view(), Map.of());
    try {
      reconcile(steps);
    } catch (ModelWire.Broken broken) {
      world.note(site.name + ": " + broken.getMessage());
      if (broken.operatorDied()) {
        memory = ClusterMemory.EMPTY;
      }
      dueAt = world.now + 2;
    }
  }

  private void reconcile(SiteSteps steps) {
    ClusterView view = steps.view();
    RefusedObjects refused = applyObjects(steps);
    Decision decision = PLANNER.decide(view, refused);
    if (!decision.text().equals(lastDecision)) {
      lastDecision = decision.text();
      world.note(site.name + ": " + lastDecision);
    }
    Outcome outcome = new Outcome.Idle();
    if (decision instanceof Decision.Act act) {
      outcome = take(steps, act.step());
      memory = Refusals.withOutcome(memory, view, act.step(), outcome.refusal());
    }
    StoreClusterStatus status = StatusAssembler.assemble(view, decision, outcome);
    if (view.generation() == site.generation && !status.equals(site.status)) {
      wire.carry(() -> site.status = ReadBack.of(site.names, status));
    }
    if (!view.tasks().orElseThrow().isEmpty()) {
      PLANNER.taskStatuses(view, refused, decision).forEach(site.tasks::write);
    }
    restedAt = decision instanceof Decision.Rest ? view.upMillis() / 1000 : 0;
    dueAt =
        world.now
            + switch (decision) {
              case Decision.Act _ -> outcome.refusal().isPresent() ? 2 : 0;
              case Decision.Wait wait -> wait.recheck().toSeconds();
              case Decision.Rest _, Decision.Blocked _ -> POLL_SECONDS;
            };
  }

  private RefusedObjects applyObjects(SiteSteps steps) {
    DesiredObjects desired = DesiredObjects.of(steps.view(), SETTINGS);
    Map<ObjectView.Key, String> applied = new HashMap<>();
    Map<ObjectView.Key, String> refused = new HashMap<>();
    for (HasMetadata object : desired.apply()) {
      if (object instanceof PodDisruptionBudget && site.kubernetes.rejectsBudget) {
        refused.put(DesiredObjects.key(object), "denied by a webhook");
      } else {
        applied.put(DesiredObjects.key(object), wire.carry(() -> site.kubernetes.apply(object)));
      }
    }
    if (refused.isEmpty()) {
      appliedViewAt = steps.view().upMillis() / 1000;
    }
    desired.delete().forEach(surplus -> wire.carry(() -> site.kubernetes.delete(surplus.key())));
    desired
        .marks()
        .forEach(mark ->
            wire.carry(
                () -> steps.onVolume(mark.volume(), volume -> volume.mark = Optional.of(mark))));
    memory = MemoryUpdate.of(steps.view(), applied);
    return new RefusedObjects(refused);
  }

  private Outcome take(SiteSteps steps, Step step) {
    lastStepAt = world.now;
    if (steps.view().now().isBefore(world.instant())) {
      world.reached.add(RarePath.STEP_FROM_A_STALE_VIEW);
    }
    if (step.isStatusWrite()) {
      return steps.run(step);
    }
    boolean ofRecord = step instanceof Step.UpdateSites;
    try {
      return (ofRecord ? recordWire : wire).carry(() -> steps.run(step));
    } catch (ModelWire.Broken broken) {
      if (ofRecord) {
        world.reached.add(RarePath.BROKEN_RECORD_WRITE);
      }
      if (broken.operatorDied()) {
        throw broken;
      }
      return new Outcome.NotDone("the response was lost");
    }
  }
}
