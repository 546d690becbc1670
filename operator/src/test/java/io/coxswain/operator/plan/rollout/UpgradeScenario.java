package io.coxswain.operator.plan.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.FeatureLevelStatus;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import java.time.Duration;
import java.util.Objects;

/// A cluster of three members at rest, for tests of upgrades and rollbacks.
public final class UpgradeScenario {
  public final ModelCluster cluster = ModelCluster.applied(3);
  public final ModelWorld world = new ModelWorld(cluster);

  public UpgradeScenario(String version) {
    rollOut(version);
  }

  public void rollOut(String version) {
    cluster.version = version;
    assertThat(world.settle()).isTrue();
    run(2);
  }

  /// Reconciles once a second.
  public void run(int seconds) {
    world.run(seconds);
  }

  /// Skips time, and then reconciles for longer than the members need to count as stable.
  public void after(Duration skipped) {
    cluster.advance(skipped.toMillis());
    run(15);
  }

  FeatureLevelStatus level() {
    return Objects.requireNonNull(Objects.requireNonNull(cluster.status.version()).featureLevel());
  }

  public Condition condition(String type) {
    return ModelViews.condition(cluster.status, type);
  }
}
