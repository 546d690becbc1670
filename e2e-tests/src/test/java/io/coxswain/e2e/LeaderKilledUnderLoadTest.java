package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.LeaderStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.harness.SpeedTargets;
import io.coxswain.history.RegisterHistory;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

@EndToEnd("Killing the leader repeatedly loses no acknowledged write and serves no stale read.")
class LeaderKilledUnderLoadTest {
  private static final int KILLS = 5;
  private static final long WRITES_BETWEEN = 300;
  private static final Duration LEADER_SEEN_WITHIN = Duration.ofSeconds(2);
  private static final Duration LEADER_MAX = Duration.ofSeconds(60);

  @Test
  void nothingAcknowledgedIsLost() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, "killed", "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      try (Load load = Load.start(4, store::endpoints);
          StatusDiary diary = StatusDiary.of(store.resource())) {
        List<Duration> unseen = new ArrayList<>();
        for (int i = 0; i < KILLS; i++) {
          load.awaitMoreWrites(WRITES_BETWEEN);
          LeaderStatus before = Objects.requireNonNull(store.awaitSettled(3).leader());
          Consumer<String> kill = i % 2 == 0 ? store::crash : store::delete;
          kill.accept(Objects.requireNonNull(before.name()));
          unseen.add(timeUntilStatusNamesTheLeaderAfter(before, load, diary));
          load.awaitMoreWrites(WRITES_BETWEEN);
          store.awaitSettled(3);
        }
        RegisterHistory history = load.stop();
        assertThat(history.violations()).as(store::describe).isEmpty();
        assertThat(history.reads()).isPositive();
        assertSoonInStatus(unseen);
      }
    }
  }

  /// The promise is for a machine that has time: one kill of several may fall into a moment when it has none.
  private static void assertSoonInStatus(List<Duration> unseen) {
    Reporter.say("new leaders were in status after %s", unseen);
    SpeedTargets.OF_THIS_RUN.atMost(
        "median time until the status names a new leader",
        unseen.stream().sorted().toList().get(KILLS / 2),
        LEADER_SEEN_WITHIN,
        LEADER_SEEN_WITHIN.multipliedBy(10));
  }

  /// How long a leader had served etcd's clients before status named it.
  private static Duration timeUntilStatusNamesTheLeaderAfter(
      LeaderStatus before, Load load, StatusDiary diary) {
    Load.FirstAnswer served =
        Await.until(
                "an answer in a later term than " + before.term(),
                LEADER_MAX,
                () -> load.firstAnswerAfter(before.term()),
                Optional::isPresent)
            .orElseThrow();
    long seenNanos =
        Await.until(
                "the leader of term " + served.term() + " in status",
                LEADER_MAX,
                () -> diary.firstSeen(status -> namesLeaderOf(status, served.term())),
                Optional::isPresent)
            .orElseThrow();
    return Duration.ofNanos(seenNanos - served.atNanos());
  }

  private static boolean namesLeaderOf(StoreClusterStatus status, long term) {
    return status.leader() != null && status.leader().term() >= term;
  }
}
