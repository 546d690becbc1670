package io.coxswain.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.SiteSpecBuilder;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.SitesStatusBuilder;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Gatekeeper accepts an empty StatefulSet only without a PodDisruptionBudget.
class SiteWithoutMembersTest {
  @ParameterizedTest
  @CsvSource({
    "WHILE_HEALTHY, false, true",
    "WHILE_HEALTHY, true, false",
    "DURING_TURN, false, false"
  })
  void anOpenBudgetIsDeletedUnlessAPodMayStillVote(
      SiteSpec.Evictions evictions, boolean hasPods, boolean deleted) {
    ModelWorld world = new ModelWorld(ModelCluster.applied(3));
    assertThat(world.settle()).isTrue();
    ClusterView single = ModelViews.of(world.cluster);
    SiteSpec site =
        SiteSpecBuilder.builder()
            .name("west")
            .peerURL("https://{member}.west:2380")
            .evictions(evictions)
            .build();
    SitesStatus sites =
        SitesStatusBuilder.builder()
            .members(List.of(new SitesStatus.Member("east-0", "east", "https://east:2380")))
            .build();
    ClusterView view =
        single
            .withSpec(single.spec().withSite(site))
            .withStatus(single.status().withSites(sites))
            .withLeader(Optional.empty())
            .withPods(hasPods ? single.pods() : new TreeMap<>());

    assertThat(DesiredObjects.of(view, ModelWorld.SETTINGS).delete())
        .filteredOn(object -> object.kind().equals("PodDisruptionBudget"))
        .hasSize(deleted ? 1 : 0);
  }
}
