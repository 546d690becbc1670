package io.coxswain.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.CompactionSpec;
import io.coxswain.crd.v1alpha1.StoreSpec;
import io.coxswain.operator.assess.PodRevision;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The settings of `spec.store` that reach the members as flags.
class StoreFlagsTest {
  private final ModelCluster cluster = ModelCluster.atRest(3);

  private List<String> flags() {
    ClusterView view = ModelViews.of(cluster);
    return StatefulSets.template(view, Objects.requireNonNull(view.status().version()), "")
        .getSpec()
        .getContainers()
        .getFirst()
        .getArgs();
  }

  private String revision() {
    return PodRevision.of(ModelViews.of(cluster));
  }

  @Test
  void everySettingArrivesByARollingUpdate() {
    String before = revision();
    cluster.store = new StoreSpec("100Mi", new CompactionSpec("1h"));
    assertThat(revision()).isEqualTo(before);
    cluster.store = new StoreSpec(null, null, "12h", 4_194_304, 1024, "5s");
    assertThat(revision()).isNotEqualTo(before);
    assertThat(flags())
        .endsWith(
            "--corrupt-check-time=12h",
            "--max-request-bytes=4194304",
            "--max-txn-ops=1024",
            "--watch-progress-notify-interval=5s");
  }

  @Test
  void aNewClusterChecksForCorruptionUnlessToldNotTo() {
    assertThat(flags()).contains("--corrupt-check-time=1h");
    cluster.store = new StoreSpec(null, null, "0", null, null, null);
    assertThat(flags())
        .filteredOn(flag -> flag.contains("corrupt"))
        .containsExactly("--corrupt-check-time=0");
  }

  @Test
  void aClusterOfAnEarlierOperatorNeitherChecksNorRestarts() {
    String before = revision();
    cluster.genesis =
        Optional.of(
            ConfigMaps.genesisOf(
                new ConfigMapBuilder().addToData("members", "config-0,config-1,config-2").build()));
    assertThat(flags()).noneMatch(flag -> flag.contains("corrupt"));
    assertThat(revision()).isEqualTo(before);

    cluster.genesis = Optional.empty();
    new ModelWorld(cluster).pass();
    assertThat(flags())
        .as("after its ConfigMap was deleted")
        .noneMatch(flag -> flag.contains("corrupt"));
  }
}
