package io.coxswain.e2e;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Test;

@Story(
    value = "By the tutorial a kube-apiserver keeps its objects in a StoreCluster.",
    seconds = 90)
class ControlPlaneTutorialTest {
  @Test
  void theTutorialIsRight() {
    try (KubernetesClient kubernetes = TestBed.connect();
        Tutorial tutorial = new Tutorial("control-plane");
        StoreUnderTest store = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, "registry")) {
      tutorial.followAll();
      store.awaitSettled(3);
    }
  }
}
