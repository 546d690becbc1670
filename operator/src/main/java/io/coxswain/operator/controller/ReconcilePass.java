package io.coxswain.operator.controller;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.EventWriter;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.event.TimingEvents;
import io.coxswain.operator.metrics.Metric;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.coxswain.operator.observe.ApiErrors;
import io.coxswain.operator.observe.Observer;
import io.coxswain.operator.plan.Planner;
import io.coxswain.operator.resource.DesiredObjects;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.status.StatusAssembler;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/// One pass over one cluster:
///
/// 1. observe: the world, read once, live;
/// 2. keep Services, ConfigMaps and the like as they should be (idempotent, no act);
/// 3. plan: one decision;
/// 4. act: at most one step;
/// 5. report: status, if it differs enough, and that of open StoreTasks; and come again.
final class ReconcilePass {
  private static final Logger LOG = LoggerFactory.getLogger(ReconcilePass.class);

  private static final Duration AFTER_AN_ACT = Duration.ofMillis(200);
  private static final Duration AFTER_A_REFUSAL = Duration.ofSeconds(2);
  private static final Duration WITHOUT_A_LEADER = Duration.ofSeconds(1);

  /// A conflict or a restarting API server fails a pass or two; the next one makes it good.
  private static final int FAILURES_UNTOLD = 3;

  /// A pass that gets no answers takes long to fail.
  private static final Duration TROUBLE_UNTOLD = Duration.ofSeconds(10);

  private final PlanSettings settings;
  private final Observer observer;
  private final Planner planner;
  private final KubernetesWriter kubernetes;
  private final StepRunner runner;
  private final StatusWriter statusWriter;
  private final TaskStatusWriter taskWriter;
  private final BackupMirror backups;
  private final EventWriter events;
  private final OperatorMetrics metrics;
  private final MemoryStore memories = new MemoryStore();
  private final Map<ClusterNames, Trouble> troubles = new ConcurrentHashMap<>();

  /// Passes that failed in a row.
  ///
  /// @param sinceNanos when the first of them began
  private record Trouble(int failures, long sinceNanos) {
    Trouble more() {
      return new Trouble(failures + 1, sinceNanos);
    }

    boolean lasts() {
      return failures >= FAILURES_UNTOLD
          || System.nanoTime() - sinceNanos >= TROUBLE_UNTOLD.toNanos();
    }
  }

  /// What a pass works with.
  record Tools(
      PlanSettings settings,
      Observer observer,
      Planner planner,
      KubernetesWriter kubernetes,
      StepRunner runner,
      EventWriter events,
      OperatorMetrics metrics) {}

  ReconcilePass(Tools tools) {
    this.settings = tools.settings();
    this.observer = tools.observer();
    this.planner = tools.planner();
    this.kubernetes = tools.kubernetes();
    this.runner = tools.runner();
    this.events = tools.events();
    this.metrics = tools.metrics();
    this.statusWriter = new StatusWriter(tools.kubernetes());
    this.backups = new BackupMirror(tools.kubernetes());
    this.taskWriter = new TaskStatusWriter(tools.kubernetes());
  }

  /// What a pass found.
  ///
  /// @param view the world it saw
  /// @param comeAgain when the next pass is due if nothing happens
  record Result(ClusterView view, Duration comeAgain) {}

  /// Runs one pass; empty: the cluster is gone. A pass that fails again and again is told in status.
  Optional<Result> run(ClusterNames names) {
    long began = System.nanoTime();
    try {
      Optional<Result> result = look(names);
      troubles.remove(names);
      return result;
    } catch (RuntimeException failure) {
      changed(names);
      if (troubles.merge(names, new Trouble(1, began), (before, _) -> before.more()).lasts()) {
        tell(names, failure);
      }
      throw failure;
    }
  }

  private void tell(ClusterNames names, RuntimeException failure) {
    String why =
        failure instanceof KubernetesClientException refusal
            ? "a Kubernetes API request failed: " + ApiErrors.describe(refusal)
            : "the operator hit an internal error: " + failure;
    try {
      observer
          .observeAlone(names)
          .ifPresent(view -> statusWriter.write(view, StatusAssembler.afterFailure(view, why)));
    } catch (KubernetesClientException untold) {
      LOG.debug("cannot record the failed reconcile in the status", untold);
    }
  }

  /// Something of a cluster has changed, as a watch tells.
  void changed(ClusterNames names) {
    observer.changed(names);
  }

  /// A watch shows the StoreCluster in this version.
  void seen(ClusterNames names, String resourceVersion) {
    observer.seen(names, resourceVersion);
  }

  private Optional<Result> look(ClusterNames names) {
    boolean remembered = observer.remembers(names);
    Optional<ClusterView> seen = observer.observe(names, uid -> memories.of(names, uid));
    if (seen.isEmpty()) {
      forget(names);
      return Optional.empty();
    }
    ClusterView view = seen.get();
    DesiredObjects desired = DesiredObjects.of(view, settings);
    if (remembered && !desired.isNothing()) {
      return lookAnew(names);
    }
    memories.note(view);
    runner.drainClients(view);
    KubernetesWriter.Applied applied = kubernetes.apply(view, desired);
    Decision decision = planner.decide(view, applied.refused());
    if (remembered && decision instanceof Decision.Act) {
      return lookAnew(names);
    }
    Outcome outcome = act(view, decision);
    StoreClusterStatus status = StatusAssembler.assemble(view, decision, outcome);
    try {
      write(view, decision, status);
    } catch (KubernetesClientException unwritten) {
      Outcome known = afterLostStatus(decision, outcome, unwritten);
      memories.remember(view, applied.versions(), decision, known);
      count(decision, known);
      throw unwritten;
    }
    memories.remember(view, applied.versions(), decision, outcome);
    planner
        .answers(view, applied.refused(), decision)
        .forEach(answer -> taskWriter.write(answer, view.now()));
    count(decision, outcome);
    tell(view, decision, outcome, status);
    boolean recorded = backups.update(view);
    boolean unchanged = !recorded && desired.isNothing();
    observer.keep(names, unchanged ? Freshness.of(view, decision, status) : Duration.ZERO);
    // A StoreBackup that was just made has no status yet.
    boolean soon = recorded && decision instanceof Decision.Rest;
    return Optional.of(
        new Result(view, soon ? AFTER_A_REFUSAL : comeAgain(view, decision, outcome, status)));
  }

  /// There is something to do: by what is so now, not by what was read before.
  private Optional<Result> lookAnew(ClusterNames names) {
    changed(names);
    return look(names);
  }

  /// Some steps are nothing but the status write. If it fails for ever, the others must have their turn.
  private static Outcome afterLostStatus(
      Decision decision, Outcome outcome, KubernetesClientException unwritten) {
    return decision instanceof Decision.Act act && act.step().isStatusWrite()
        ? new Outcome.NotDone("cannot update the status: " + ApiErrors.describe(unwritten))
        : outcome;
  }

  private void count(Decision decision, Outcome outcome) {
    if (decision instanceof Decision.Act(var step, Reason reason, String _)) {
      metrics
          .counter(
              Metric.STEPS,
              step.getClass().getSimpleName(),
              reason.pascalCase(),
              outcome.refusal().isPresent() ? "refused" : "done")
          .increment();
    }
  }

  private void write(ClusterView view, Decision decision, StoreClusterStatus status) {
    Optional<UntypedStoreCluster> written = statusWriter.write(view, status);
    written.ifPresent(now -> observer.written(view.names(), now));
    written.ifPresent(
        _ -> TimingEvents.tell(events, subject(view), view.status().timing(), status.timing()));
    if (written.isPresent() && !view.specProblems().isEmpty()) {
      LOG.atWarn().addKeyValue("reason", decision.text()).log("the StoreCluster spec is invalid");
    }
  }

  /// The cluster is gone.
  void forget(ClusterNames names) {
    changed(names);
    troubles.remove(names);
    memories.forget(names);
    statusWriter.forget(names);
  }

  private Outcome act(ClusterView view, Decision decision) {
    return switch (decision) {
      case Decision.Act(var step, Reason _, String message) -> {
        if (Refusals.last(view, step).isEmpty()) {
          about(LOG.atInfo(), step, message).log("taking a step");
        }
        yield runner.run(view, step);
      }
      case Decision.Wait _, Decision.Blocked _, Decision.Rest _ -> new Outcome.Idle();
    };
  }

  private void tell(
      ClusterView view, Decision decision, Outcome outcome, StoreClusterStatus status) {
    ClusterNames names = view.names();
    EventWriter.Subject subject = subject(view);
    if (!view.bootstrapped() && Boolean.TRUE.equals(status.bootstrapped())) {
      events.normal(subject, Reason.CLUSTER_FORMED, "all initial members have joined");
    }
    if (!(decision instanceof Decision.Act(var step, Reason _, String message))) {
      return;
    }
    if (outcome instanceof Outcome.NotDone(String why)) {
      if (!Refusals.last(view, step).equals(Optional.of(why))) {
        about(LOG.atWarn(), step, message).addKeyValue("reason", why).log("a step failed");
      }
      int times = Refusals.times(memories.of(names, view.uid()), step);
      events.failure(subject, Reason.ACT_FAILED, message + ": " + why, step.key(), times);
      return;
    }
    if (Refusals.last(view, step).isPresent()) {
      about(LOG.atInfo(), step, message).log("a step succeeded after earlier failures");
    }
    StepRunner.event(step).ifPresent(reason -> events.normal(subject, reason, message));
  }

  private static LoggingEventBuilder about(LoggingEventBuilder line, Step step, String action) {
    return line.addKeyValue("step", step.getClass().getSimpleName()).addKeyValue("action", action);
  }

  private static EventWriter.Subject subject(ClusterView view) {
    return new EventWriter.Subject(view.names().namespace(), view.names().name(), view.uid());
  }

  private Duration comeAgain(
      ClusterView view, Decision decision, Outcome outcome, StoreClusterStatus status) {
    if (outcome instanceof Outcome.NotDone) {
      return AFTER_A_REFUSAL;
    }
    Duration next =
        switch (decision) {
          case Decision.Act _ -> AFTER_AN_ACT;
          case Decision.Wait(Reason _, String _, Duration recheck) -> recheck;
          case Decision.Rest _ when Freshness.isReady(status) ->
              PollInterval.among(memories.size(), ThreadLocalRandom.current());
          case Decision.Blocked _, Decision.Rest _ -> PollInterval.USUAL;
        };
    boolean leaderless = view.statefulSet().isPresent() && view.confirmedLeader().isEmpty();
    return leaderless && next.compareTo(WITHOUT_A_LEADER) > 0 ? WITHOUT_A_LEADER : next;
  }
}
