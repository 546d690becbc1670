package io.coxswain.e2e;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Test;

@Story(
    value =
        "By the tutorial Patroni keeps its primary while the store's leader goes, and switches"
            + " over.",
    seconds = 90)
class PatroniTutorialTest {
  @Test
  void theTutorialIsRight() {
    String programs =
        Commands.run(TestBed.inRepository("store-node/trials/patroni"), "--install")
            .ok()
            .lines()
            .toList()
            .getLast();
    try (KubernetesClient kubernetes = TestBed.connect();
        Tutorial tutorial = new Tutorial("patroni", programs);
        StoreUnderTest store = StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, "dcs")) {
      tutorial.followAll();
      store.awaitSettled(3);
    }
  }
}
