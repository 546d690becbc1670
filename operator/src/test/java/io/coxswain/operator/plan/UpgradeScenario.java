package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.FeatureLevelStatus;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import java.time.Duration;
import java.util.Objects;

/// A cluster of three members at rest, for tests of upgrades and rollbacks.
final class UpgradeScenario {
  final ModelCluster cluster = ModelCluster.applied(3);
  final ModelWorld world = new ModelWorld(cluster);

  UpgradeScenario(String version) {
    rollOut(version);
  }

  void rollOut(String version) {
    cluster.version = version;
    assertThat(world.settle()).isTrue();
    run(2);
  }

  /// Reconciles once a second.
  void run(int seconds) {
    for (int second = 0; second < seconds; second++) {
      world.breathe();
      world.pass();
    }
  }

  /// Skips time, and then reconciles for longer than the members need to count as stable.
  void after(Duration skipped) {
    cluster.advance(skipped.toMillis());
    run(15);
  }

  FeatureLevelStatus level() {
    return Objects.requireNonNull(Objects.requireNonNull(cluster.status.version()).featureLevel());
  }

  Condition condition(String type) {
    return Objects.requireNonNull(cluster.status.conditions()).stream()
        .filter(condition -> condition.type().equals(type))
        .findFirst()
        .orElseThrow();
  }
}
