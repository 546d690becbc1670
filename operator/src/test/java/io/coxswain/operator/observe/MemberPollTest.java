package io.coxswain.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.ReadCoordinationResponse;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.AuthChange;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.Lead;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.MembershipChange;
import io.coxswain.operator.storeclient.ReadProof;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.storeclient.SpaceSettings;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.storeclient.Tenant;
import io.coxswain.operator.storeclient.TenantChange;
import io.coxswain.operator.storeclient.Tuning;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.StoreAccess;
import io.coxswain.operator.view.TemplateMark;
import io.coxswain.tempo.Timing;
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
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MemberPollTest {
  private static final List<PodView> PODS =
      List.of(pod("config-0", "10.0.0.1"), pod("config-1", "10.0.0.2"), pod("config-2", ""));

  @Test
  @Timeout(60)
  void aSilentMemberDoesNotHoldUpTheNewsOfALeader() {
    Answer<MemberReport> leads = leadersReport();
    CountDownLatch never = new CountDownLatch(1);
    try (ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor()) {
      SortedMap<String, Answer<MemberReport>> answers =
          new MemberPoll(new Members(leads, never, MemberDeadlines.IN_CLUSTER), calls)
              .poll(PODS, StoreAccess.PLAINTEXT, 0);
      assertThat(answers.get("config-0")).isEqualTo(leads);
      assertThat(answers.get("config-1")).isInstanceOf(Answer.Unreachable.class);
      assertThat(answers.get("config-2")).isInstanceOf(Answer.NotAsked.class);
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
      SortedMap<String, Answer<MemberReport>> answers =
          new MemberPoll(new Members(leadersReport(), far, impatient), calls)
              .poll(PODS, StoreAccess.PLAINTEXT, 15_000);

      assertThat(answers.get("config-1")).isEqualTo(new Answer.Unreachable<>("too late"));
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
    ClusterView view = ModelViews.of(cluster);
    Members members =
        new Members(
            view.answers().firstEntry().getValue(),
            new CountDownLatch(0),
            MemberDeadlines.IN_CLUSTER);
    return new MemberPoll(members, Runnable::run)
        .leader(
            view.answers(),
            view.pods(),
            new MemberPoll.Known(Optional.empty(), Optional.empty()),
            StoreAccess.PLAINTEXT)
        .orElseThrow()
        .tenants();
  }

  private static Answer<MemberReport> leadersReport() {
    return ModelViews.of(ModelCluster.atRest(3)).answers().values().stream()
        .filter(said -> said.response().filter(report -> report.raft().leading()).isPresent())
        .findFirst()
        .orElseThrow();
  }

  private static PodView pod(String name, String address) {
    boolean runs = !address.isEmpty();
    return new PodView(
        name,
        "uid-of-" + name,
        Optional.empty(),
        runs ? Optional.of(address) : Optional.empty(),
        runs,
        runs,
        false,
        0,
        Optional.empty(),
        TemplateMark.NONE);
  }

  /// The first answers at once, the others when they are let.
  private record Members(
      Answer<MemberReport> first, CountDownLatch others, MemberDeadlines deadlines)
      implements StoreAdmin {
    @Override
    public StoreAdmin forElectionTimeout(long electionMillis) {
      return new Members(first, others, deadlines.forElectionTimeout(electionMillis));
    }

    @Override
    public Answer<MemberReport> describe(Endpoint member) {
      if (member.host().equals("10.0.0.1")) {
        return first;
      }
      try {
        others.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return new Answer.Unreachable<>("too late");
    }

    @Override
    public Answer<MemberReport> describePeer(Endpoint member) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Answer<ReadCoordinationResponse> readSites(Endpoint member) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Answer<Long> updateSites(Endpoint member, SiteRecord changed) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Answer<ReadProof> confirmLeader(Endpoint member) {
      MemberReport report = first.response().orElseThrow();
      return new Answer.Answered<>(new ReadProof(report.memberId(), report.raft().term()));
    }

    @Override
    public Answer<List<Tenant>> listTenants(Endpoint member) {
      return new Answer.Unreachable<>("timed out");
    }

    @Override
    public Answer<TenantChange> change(Endpoint member, TenantChange change) {
      return new Answer.NotAsked<>("not of interest here");
    }

    @Override
    public Runnable watchLeader(Endpoint member, Consumer<Lead> told, Runnable lost) {
      return () -> {};
    }

    @Override
    public Answer<MemberReport.Membership> change(
        Endpoint leader, long expectedMembershipIndex, MembershipChange change) {
      return new Answer.NotAsked<>("not of interest here");
    }

    @Override
    public Answer<MemberId> transferLeadership(Endpoint leader, MemberId target) {
      return new Answer.NotAsked<>("not of interest here");
    }

    @Override
    public Answer<Tuning.Policy> setTimingPolicy(Endpoint leader, Tuning.Policy policy) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Answer<Long> setTiming(Endpoint member, long expectedEpoch, Timing timing) {
      return new Answer.NotAsked<>("not of interest here");
    }

    @Override
    public Answer<Integer> raiseFeatureLevel(Endpoint member, int level) {
      return new Answer.NotAsked<>("not of interest here");
    }

    @Override
    public Answer<AuthState> describeAuth(Endpoint member) {
      return new Answer.NotAsked<>("not of interest here");
    }

    @Override
    public Answer<AuthChange> change(Endpoint member, AuthChange change) {
      return new Answer.NotAsked<>("not of interest here");
    }

    @Override
    public Answer<SpaceSettings> configureSpace(Endpoint member, SpaceSettings settings) {
      return new Answer.NotAsked<>("not of interest here");
    }

    @Override
    public void drainClients(Endpoint member) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
