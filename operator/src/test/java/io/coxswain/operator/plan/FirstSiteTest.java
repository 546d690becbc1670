package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.SiteSpecBuilder;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.RefusedObjects;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// The manifest of a first site is applied to a new Kubernetes cluster.
class FirstSiteTest {
  private final ModelCluster cluster = ModelCluster.applied(3);

  private Decision decide() {
    SiteSpec site =
        SiteSpecBuilder.builder().name("east").peerURL("https://{member}.east:2380").build();
    ClusterView view = ModelViews.of(cluster);
    return new Planner(ModelWorld.SETTINGS)
        .decide(
            view.withSpec(view.spec().withSite(site))
                .withStatefulSet(Optional.empty())
                .withPods(new TreeMap<>())
                .withVolumes(new TreeMap<>()),
            RefusedObjects.NONE);
  }

  @Test
  void itStartsANewStoreOnlyWhenTheUserSaysSo() {
    cluster.tls = TlsSpec.STANDARD;
    cluster.unschedulable.addAll(cluster.names.pods(3));
    new ModelWorld(cluster).run(10);

    cluster.helpers.startsAnyway = false;
    assertThat(decide().conditionReason()).isEqualTo(Reason.FIRST_SITE_NOT_CONFIRMED);

    cluster.helpers.startsAnyway = true;
    assertThat(decide())
        .isInstanceOfSatisfying(
            Decision.Act.class,
            act -> assertThat(act.step()).isInstanceOf(Step.CreateStatefulSet.class));
  }
}
