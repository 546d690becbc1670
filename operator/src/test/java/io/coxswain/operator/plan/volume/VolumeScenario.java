package io.coxswain.operator.plan.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.VolumeView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// A model cluster, at rest by default, for the tests of volumes.
public final class VolumeScenario {
  private static final int PASSES_MAX = 600;

  public final ModelCluster cluster;
  final ModelWorld world;

  public VolumeScenario(int replicas) {
    this(ModelCluster.atRest(replicas));
  }

  public VolumeScenario(ModelCluster cluster) {
    this.cluster = cluster;
    world = new ModelWorld(cluster);
  }

  /// Runs one reconcile a second, and returns the decisions.
  public List<Decision> run(int seconds) {
    List<Decision> decisions = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      world.breathe();
      decisions.add(world.pass());
    }
    assertThat(world.acts.crimes()).isEmpty();
    return decisions;
  }

  public void runUntil(BooleanSupplier condition) {
    for (int i = 0; !condition.getAsBoolean(); i++) {
      Decision decision = run(1).getFirst();
      assertThat(i).as("reconciles; the last decision: %s", decision).isLessThan(PASSES_MAX);
    }
  }

  /// Runs until the planner rests, and returns the keys of its steps.
  public List<String> stepsUntilRest() {
    List<String> steps = new ArrayList<>();
    for (int i = 0; i < PASSES_MAX; i++) {
      cluster.members.forEach(member -> member.up = true);
      Decision decision = run(1).getFirst();
      if (decision instanceof Decision.Act act) {
        steps.add(act.step().key());
      } else if (decision instanceof Decision.Converged && cluster.status.operation() == null) {
        return steps;
      }
    }
    throw new AssertionError("no rest: " + world.decide());
  }

  public Condition condition(String type) {
    return ModelViews.condition(cluster.status, type);
  }

  VolumeView volume(String pod) {
    return cluster.disks.of(pod).orElseThrow();
  }
}
