package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelPod;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Nobody gets an open store without asking for it, and a running one keeps running.
class TransportChoiceTest {
  private final ModelCluster cluster = ModelCluster.applied(3);
  private final ModelWorld world = new ModelWorld(cluster);

  private String condition(String type) {
    return ModelViews.conditionText(cluster.status, type);
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true"})
  void aNewClusterWaitsForTheChoice(boolean tls, boolean adoptExisting) {
    cluster.plaintext = tls ? null : false;
    cluster.adoptExisting = adoptExisting;
    world.run(10);

    assertThat(cluster.objects).isEmpty();
    assertThat(cluster.pods).isEmpty();
    assertThat(condition("Stalled"))
        .startsWith("True TransportNotChosen")
        .contains("spec.tls", "spec.plaintext", "helm/coxswain/crds");
    assertThat(condition("SpecAccepted")).startsWith("False TransportNotChosen");

    cluster.tls = tls ? TlsSpec.STANDARD : null;
    cluster.plaintext = !tls;
    assertThat(world.settle()).isTrue();
    assertThat(cluster.members).hasSize(3).allMatch(member -> member.tls == tls);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRunningClusterKeepsRunningAndWarns(boolean recreated) {
    assertThat(world.settle()).isTrue();
    Map<String, ModelPod> pods = Map.copyOf(cluster.pods);
    cluster.plaintext = null;
    if (recreated) {
      cluster.deleteAndApplyAgain();
      cluster.adoptExisting = true;
    }
    List<String> events = new ArrayList<>();
    cluster.operator.eventSink = event -> events.add(event.getType() + " " + event.getReason());
    assertThat(world.settle()).isTrue();
    world.run(20);

    assertThat(cluster.pods.equals(pods)).isEqualTo(!recreated);
    assertThat(condition("Ready")).startsWith("True TransportNotChosen");
    assertThat(events).containsOnlyOnce("Warning TransportNotChosen");

    cluster.replicas = 5;
    assertThat(world.settle()).isTrue();
    pods = Map.copyOf(cluster.pods);
    cluster.plaintext = true;
    world.run(20);
    assertThat(cluster.pods).hasSize(5).isEqualTo(pods);
    assertThat(condition("Ready")).startsWith("True Reconciled");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void anUpgradeWaitsForTheChoice(int replicas) {
    assertThat(world.settle()).isTrue();
    cluster.plaintext = null;
    cluster.replicas = replicas;
    cluster.version = "0.6.0";
    world.run(60);

    assertThat(cluster.setImage).endsWith(":0.5.0");
    assertThat(condition("SpecAccepted"))
        .startsWith("False VersionRefused")
        .contains("spec.plaintext");

    cluster.plaintext = true;
    world.run(60);
    assertThat(cluster.setImage).endsWith(":0.6.0");
  }

  @Test
  void aClusterWithOnlyTlsDoesNotOpenUnasked() {
    cluster.tls = TlsSpec.STANDARD;
    cluster.plaintext = null;
    assertThat(world.settle()).isTrue();
    Map<String, ModelPod> pods = Map.copyOf(cluster.pods);

    cluster.tls = null;
    world.run(60);

    assertThat(cluster.pods).isEqualTo(pods);
    assertThat(condition("Ready")).startsWith("False TlsKept: spec.tls is missing");
  }
}
