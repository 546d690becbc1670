package io.coxswain.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.operator.model.ModelAdmin;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.storeclient.Tenant;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.StoreAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MemberPollTest {
  private static final List<PodView> PODS =
      ModelViews.of(ModelCluster.atRest(3)).pods().values().stream()
          .map(pod -> pod.withRunning(!pod.name().equals("config-2")))
          .toList();

  @Test
  @Timeout(60)
  void aSilentMemberDoesNotHoldUpTheNewsOfALeader() {
    MemberCallResult<MemberReport> leads = leadersReport();
    CountDownLatch never = new CountDownLatch(1);
    try (ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor()) {
      SortedMap<String, MemberCallResult<MemberReport>> answers =
          new MemberPoll(members(leads, never, MemberDeadlines.IN_CLUSTER), calls)
              .poll(PODS, StoreAccess.PLAINTEXT, 0);
      assertThat(answers.get("config-0")).isEqualTo(leads);
      assertThat(answers.get("config-1")).isInstanceOf(MemberCallResult.Unreachable.class);
      assertThat(answers.get("config-2")).isInstanceOf(MemberCallResult.NotAsked.class);
      never.countDown();
    }
  }

  @Test
  @Timeout(60)
  void aFarMemberIsAwaitedWhenTheElectionTimeoutIsLong() {
    CountDownLatch far = new CountDownLatch(1);
    MemberDeadlines impatient = MemberDeadlines.uniform(Duration.ZERO);
    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(far::countDown);
    try (ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor()) {
      SortedMap<String, MemberCallResult<MemberReport>> answers =
          new MemberPoll(members(leadersReport(), far, impatient), calls)
              .poll(PODS, StoreAccess.PLAINTEXT, 15_000);

      assertThat(answers.get("config-1")).isEqualTo(new MemberCallResult.Unreachable<>("too late"));
    }
  }

  @Test
  void tenantsAreListedOnlyIfThereAreAnyAndAreUnknownIfThatFails() {
    ModelCluster cluster = ModelCluster.atRest(1);
    assertThat(polledTenants(cluster)).contains(List.of());

    cluster.tenants.stored.put(
        "a", new Tenant("a", Set.of(), Set.of("a/"), new Tenant.Limits(0, 1, 0, 0, 1, false)));
    assertThat(polledTenants(cluster)).isEmpty();
  }

  private static Optional<List<Tenant>> polledTenants(ModelCluster cluster) {
    cluster.tenants.unreadable = true;
    return ModelViews.of(cluster).leader().orElseThrow().tenants();
  }

  private static MemberCallResult<MemberReport> leadersReport() {
    return ModelViews.of(ModelCluster.atRest(3)).answers().values().stream()
        .filter(said -> said.response().filter(report -> report.raft().leading()).isPresent())
        .findFirst()
        .orElseThrow();
  }

  /// The first member responds at once, and the others when the latch opens.
  private static StoreAdmin members(
      MemberCallResult<MemberReport> first, CountDownLatch others, MemberDeadlines deadlines) {
    return new ModelAdmin(ModelCluster.applied(3)) {
      @Override
      public MemberDeadlines deadlines() {
        return deadlines;
      }

      @Override
      public StoreAdmin forElectionTimeout(long electionMillis) {
        return members(first, others, deadlines.forElectionTimeout(electionMillis));
      }

      @Override
      public MemberCallResult<MemberReport> describe(Endpoint member) {
        if (member.host().equals("config-0")) {
          return first;
        }
        Uninterruptibles.awaitUninterruptibly(others);
        return new MemberCallResult.Unreachable<>("too late");
      }
    };
  }
}
