package io.coxswain.operator.multisite;

import io.coxswain.operator.controller.ModelOperator;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.schema.ReadBack;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;

/// Decides when a site's operator reconciles. A reconcile pauses after it has observed, so that
/// other sites and faults come before its writes.
final class OperatorSchedule {
  /// The longest time between a view and the writes that follow from it.
  int delaySecondsMax;

  long restedAt;
  long lastStepAt;

  /// The true owner site at the time of the view.
  String owner = "";

  private final ModelSite site;
  private final SiteWorld world;
  private boolean running = true;
  private Optional<ClusterView> observed = Optional.empty();
  private List<Object> watched = List.of();
  private long dueAt;
  private String lastDecision = "";

  OperatorSchedule(ModelSite site) {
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
    site.cluster.restartOperator();
  }

  void start() {
    running = true;
  }

  void observe() {
    if (!running || observed.isPresent() || (world.now < dueAt && watched.equals(site.watched()))) {
      return;
    }
    watched = site.watched();
    owner = world.groups.isEmpty() ? "" : world.store().coordination().getOwner();
    observed = Optional.of(ModelViews.of(site.cluster));
    dueAt = world.now + world.random.nextInt(delaySecondsMax + 1);
  }

  void act() {
    if (observed.isEmpty() || world.now < dueAt) {
      return;
    }
    ClusterView view = observed.get();
    observed = Optional.empty();
    ModelOperator.Result result = site.cluster.operator.resume(view);
    dueAt = world.now + result.requeueAfter().toSeconds();
    restedAt =
        result.decision().orElse(null) instanceof Decision.Converged ? view.upMillis() / 1000 : 0;
    String decision = result.decision().map(Decision::text).orElse("the operator dies");
    if (!decision.equals(lastDecision)) {
      lastDecision = decision;
      world.note(
          "%s (minAvailable %d): %s".formatted(site.name, site.cluster.minAvailable, decision));
    }
    if (!site.cluster.status.equals(view.status())) {
      site.cluster.status = ReadBack.of(site.names, site.cluster.status);
    }
    if (site.cluster.requests.recordWire.hasBroken()) {
      world.reached.add(RarePath.BROKEN_RECORD_WRITE);
    }
  }
}
