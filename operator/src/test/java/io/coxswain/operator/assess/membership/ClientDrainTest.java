package io.coxswain.operator.assess.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.view.PodView;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientDrainTest {
  private final ModelCluster cluster = ModelCluster.atRest(3);

  private List<String> drained() {
    return ClientDrain.podsToDrain(ModelViews.of(cluster)).stream().map(PodView::name).toList();
  }

  @Test
  void aMemberIsToldOnceItsPodIsUnready() {
    assertThat(drained()).isEmpty();
    cluster.podReady.put("config-2", false);
    assertThat(drained()).containsExactly("config-2");
  }

  @Test
  void connectionsStayWhileTheServiceIsEmpty() {
    List.of("config-0", "config-1", "config-2").forEach(pod -> cluster.podReady.put(pod, false));
    assertThat(drained()).isEmpty();
  }

  @Test
  void aPausedClusterIsLeftAlone() {
    cluster.podReady.put("config-2", false);
    cluster.paused = true;
    assertThat(drained()).isEmpty();
  }
}
