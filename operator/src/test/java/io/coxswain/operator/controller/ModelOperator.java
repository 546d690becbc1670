package io.coxswain.operator.controller;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.MDCFilter;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.RefusedObjects;
import io.coxswain.operator.event.EventWriter;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.coxswain.operator.model.FailedRead;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWire;
import io.coxswain.operator.model.ModelWriter;
import io.coxswain.operator.observe.ModelObserver;
import io.coxswain.operator.plan.Planner;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/// An operator process that runs the real [ReconcilePass] against a [ModelCluster].
public final class ModelOperator {
  private static final OperatorMetrics METRICS = new OperatorMetrics("model");
  private static final String SILENT = "model";

  static {
    // A history would log thousands of lines. Other tests in the JVM read the log.
    MDCFilter filter = new MDCFilter();
    filter.setMDCKey(SILENT);
    filter.setValue(SILENT);
    filter.setOnMatch("DENY");
    filter.start();
    ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(filter);
  }

  /// Receives the Events that this process writes.
  public Consumer<Event> eventSink = _ -> {};

  private final ModelCluster cluster;
  private final ModelObserver observer;
  private final ReconcilePass pass;
  private Function<String, ClusterMemory> memories = _ -> ClusterMemory.EMPTY;
  private Optional<ClusterView> earlierView = Optional.empty();
  private Optional<Decision> decision = Optional.empty();

  /// @param decision empty if the operator died before it had planned
  public record Result(Optional<Decision> decision, Duration requeueAfter) {}

  public ModelOperator(ModelCluster cluster) {
    this.cluster = cluster;
    this.observer =
        new ModelObserver(cluster) {
          @Override
          public Optional<ClusterView> observe(
              ClusterNames names, Function<String, ClusterMemory> memory) {
            memories = memory;
            cluster.requests.cachedRead = hasCachedRead(names);
            return earlierView.or(() -> super.observe(names, memory));
          }
        };
    Planner planner =
        new Planner(cluster.settings) {
          @Override
          public Decision decide(ClusterView view, RefusedObjects refused) {
            decision = Optional.of(super.decide(view, refused));
            cluster.requests.onPlanned(view, refused, decision.get());
            return decision.get();
          }
        };
    ModelWriter writer = new ModelWriter(cluster);
    StoreAdmin store = cluster.workload.admin();
    EventWriter events = new EventWriter(event -> eventSink.accept(event), Clock.systemUTC());
    this.pass =
        new ReconcilePass(cluster.settings, observer, planner, writer, store, events, METRICS);
  }

  public ClusterMemory memory(String uid) {
    return memories.apply(uid);
  }

  public Result reconcile(FailedRead failed) {
    observer.watch(failed);
    return run();
  }

  /// Completes a reconcile that paused after it had observed `view`.
  public Result resume(ClusterView view) {
    earlierView = Optional.of(view);
    return run();
  }

  private Result run() {
    decision = Optional.empty();
    Duration requeueAfter = Duration.ofSeconds(2);
    try (var _ = MDC.putCloseable(SILENT, SILENT)) {
      Duration asked = pass.run(cluster.names).orElseThrow().requeueAfter();
      // The jitter of an idle cluster does not follow the seed.
      requeueAfter =
          decision.orElseThrow() instanceof Decision.Converged ? PollInterval.USUAL : asked;
    } catch (KubernetesClientException _) {
      // The controller retries a failed reconcile.
    } catch (ModelWire.Died _) {
      cluster.restartOperator();
    }
    earlierView = Optional.empty();
    return new Result(decision, requeueAfter);
  }
}
