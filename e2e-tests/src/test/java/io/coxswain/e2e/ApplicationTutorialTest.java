package io.coxswain.e2e;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Test;

@Story(
    value =
        "By the tutorial an application gets keys of its own, and its watch outlives the leader.",
    seconds = 90)
class ApplicationTutorialTest {
  @Test
  void theTutorialIsRight() {
    try (KubernetesClient kubernetes = TestBed.connect();
        Tutorial tutorial = new Tutorial("application");
        StoreUnderTest store = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, "settings")) {
      tutorial.followAll();
      store.awaitSettled(3);
    }
  }
}
