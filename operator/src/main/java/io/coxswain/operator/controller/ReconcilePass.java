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

/// One reconcile of one cluster:
///
/// 1. Observe the cluster's state once.
/// 2. Apply the Services, ConfigMaps and similar objects. This is idempotent and is not a step.
/// 3. Plan one decision.
/// 4. Execute at most one step.
/// 5. Write the status if it changed enough, update the unfinished StoreTasks, and requeue.
final class ReconcilePass {
  private static final Logger LOG = LoggerFactory.getLogger(ReconcilePass.class);

  private static final Duration AFTER_AN_ACT = Duration.ofMillis(200);
  private static final Duration AFTER_A_REFUSAL = Duration.ofSeconds(2);
  private static final Duration WITHOUT_A_LEADER = Duration.ofSeconds(1);

  /// The number of consecutive failures at which the status reports them. A conflict or an API
  /// server restart fails one or two reconciles and resolves itself.
  private static final int FAILURES_UNTOLD = 3;

  /// Failures are also reported after this long, because a reconcile whose requests time out fails
  /// slowly.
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

  /// A streak of failed reconciles.
  ///
  /// @param sinceNanos when the first of them started
  private record Trouble(int failures, long sinceNanos) {
    Trouble more() {
      return new Trouble(failures + 1, sinceNanos);
    }

    boolean lasts() {
      return failures >= FAILURES_UNTOLD
          || System.nanoTime() - sinceNanos >= TROUBLE_UNTOLD.toNanos();
    }
  }

  /// The dependencies of a reconcile.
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

  /// The result of a reconcile.
  ///
  /// @param view the observed state
  /// @param comeAgain the delay until the next reconcile, unless an event triggers one sooner
  record Result(ClusterView view, Duration comeAgain) {}

  /// Runs one reconcile, and returns empty if the cluster was deleted. Persistent failures are
  /// reported in the status.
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

  /// Discards the cached read of a cluster's objects.
  void changed(ClusterNames names) {
    observer.changed(names);
  }

  /// Discards the cached read if the informer has another version of the StoreCluster.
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

  /// Restarts the reconcile with live reads, because changes must not be based on cached objects.
  private Optional<Result> lookAnew(ClusterNames names) {
    changed(names);
    return look(names);
  }

  /// Treats a step that consists only of the status write as refused when that write fails. The
  /// step then backs off and cannot starve the other rules.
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

  /// Drops all state of a deleted cluster.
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
