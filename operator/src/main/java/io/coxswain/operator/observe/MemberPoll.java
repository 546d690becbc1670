package io.coxswain.operator.observe;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.storeclient.Tenant;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.StoreAccess;
import io.coxswain.operator.view.UserAnnotations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Polls all members concurrently, each with its own deadline.
public final class MemberPoll {

  private final StoreAdmin store;
  private final Executor executor;
  private final UnaryOperator<Endpoint> route;

  /// @param executor must be able to run one call per member concurrently
  public MemberPoll(StoreAdmin store, Executor executor) {
    this(store, executor, UnaryOperator.identity());
  }

  /// Creates a poller for use outside the members' network.
  ///
  /// @param route maps a pod's endpoint to the endpoint to call
  public MemberPoll(StoreAdmin store, Executor executor, UnaryOperator<Endpoint> route) {
    this.route = route;

    this.store = store;
    this.executor = executor;
  }

  /// State from earlier observations.
  ///
  /// @param clusterId the expected cluster ID, whose leader is preferred. After a quorum recovery,
  ///     old members may return and elect their own leader.
  /// @param auth the cached users and roles
  record Known(Optional<String> clusterId, Optional<ClusterMemory.CachedAuth> auth) {
    static Known of(UserAnnotations annotations, StoreClusterStatus status, ClusterMemory memory) {
      return new Known(
          annotations.acceptedClusterId().or(() -> Optional.ofNullable(status.clusterId())),
          memory.auth());
    }

    /// Orders the members that claim to be the leader. The member with the expected cluster ID and
    /// the highest term compares as greatest.
    Comparator<MemberReport> leaderOrder() {
      return Comparator.comparing(
              (MemberReport report) -> clusterId.equals(Optional.of(report.clusterId().toString())))
          .thenComparingLong(report -> report.raft().term());
    }
  }

  /// Requests each member's status, and returns the responses by pod. Once a leader has responded,
  /// the others get only a short grace period: a new leader must reach the status within two
  /// seconds, even if the old one hangs.
  ///
  /// @param electionMillis the election timeout from the status, which scales the deadlines
  SortedMap<String, MemberCallResult<MemberReport>> poll(
      Collection<PodView> pods, StoreAccess access, long electionMillis) {
    StoreAdmin timed = store.forElectionTimeout(electionMillis);
    Map<String, MemberCallResult<MemberReport>> answers = new ConcurrentHashMap<>();
    CompletableFuture<@Nullable Void> leaderAnswered = new CompletableFuture<>();
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (PodView pod : pods) {
      Optional<Endpoint> endpoint = endpoint(access, pod);
      if (endpoint.isEmpty()) {
        answers.put(pod.name(), new MemberCallResult.NotAsked<>("its pod is not running"));
      } else {
        calls.add(
            CompletableFuture.runAsync(
                () -> {
                  MemberCallResult<MemberReport> answer = timed.describe(endpoint.get());
                  answers.put(pod.name(), answer);
                  if (answer.response().filter(report -> report.raft().leading()).isPresent()) {
                    leaderAnswered.complete(null);
                  }
                },
                executor));
      }
    }
    CompletableFuture<?> all = CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new));
    if (!all.isDone() || all.isCompletedExceptionally()) {
      CompletableFuture<?> gracePeriod =
          leaderAnswered.thenRunAsync(
              () -> {},
              CompletableFuture.delayedExecutor(
                  timed.deadlines().followerGrace().toMillis(), TimeUnit.MILLISECONDS, executor));
      CompletableFuture.anyOf(all, gracePeriod).join();
    }
    SortedMap<String, MemberCallResult<MemberReport>> known = new TreeMap<>(answers);
    pods.forEach(pod ->
        known.putIfAbsent(
            pod.name(),
            new MemberCallResult.Unreachable<>(
                "it responded much later than the leader, or not at all")));
    return known;
  }

  /// Placeholder results for members that are not polled.
  static SortedMap<String, MemberCallResult<MemberReport>> notPolledResults(
      Collection<String> pods, String why) {
    SortedMap<String, MemberCallResult<MemberReport>> answers = new TreeMap<>();
    pods.forEach(pod -> answers.put(pod, new MemberCallResult.NotAsked<>(why)));
    return answers;
  }

  /// Finds the leader of the highest term and tries to confirm it with a linearizable read. The
  /// read detects a leader that does not know yet that it was deposed.
  Optional<LeaderView> findLeader(
      SortedMap<String, MemberCallResult<MemberReport>> answers,
      SortedMap<String, PodView> pods,
      Known known,
      StoreAccess access) {
    return answers.entrySet().stream()
        .filter(entry -> entry.getValue().response().filter(r -> r.raft().leading()).isPresent())
        .map(entry -> Map.entry(entry.getKey(), entry.getValue().response().orElseThrow()))
        .max(Map.Entry.comparingByValue(known.leaderOrder()))
        .map(entry ->
            leaderView(
                entry.getKey(),
                entry.getValue(),
                Optional.ofNullable(pods.get(entry.getKey()))
                    .flatMap(pod -> endpoint(access, pod))
                    .filter(endpoint -> confirmLeader(entry.getValue(), endpoint)),
                known));
  }

  /// Builds the leader's view. Users and tenants are fetched only from a confirmed leader.
  ///
  /// @param confirmedEndpoint the leader's endpoint; empty if no linearizable read has confirmed the leader
  LeaderView leaderView(
      String name, MemberReport report, Optional<Endpoint> confirmedEndpoint, Known known) {
    return new LeaderView(
        name,
        report,
        confirmedEndpoint.isPresent(),
        confirmedEndpoint.flatMap(_ -> fetchAuthState(report, confirmedEndpoint, known)),
        confirmedEndpoint.flatMap(_ -> fetchTenants(report, confirmedEndpoint)));
  }

  Optional<Endpoint> endpoint(StoreAccess access, PodView pod) {
    return access.clientEndpoint(pod).map(route);
  }

  /// Polls peer ports concurrently, and returns the responses under the same keys.
  SortedMap<String, MemberCallResult<MemberReport>> pollPeers(
      Map<String, Endpoint> peers, long electionMillis) {
    StoreAdmin timed = store.forElectionTimeout(electionMillis);
    Map<String, CompletableFuture<MemberCallResult<MemberReport>>> calls = new HashMap<>();
    peers.forEach((url, peer) ->
        calls.put(url, CompletableFuture.supplyAsync(() -> timed.describePeer(peer), executor)));
    SortedMap<String, MemberCallResult<MemberReport>> answers = new TreeMap<>();
    calls.forEach((url, call) -> answers.put(url, call.join()));
    return answers;
  }

  /// Fetches the users and roles only if their summary differs from the cached one, because a
  /// cluster may have many users and roles.
  private Optional<AuthState> fetchAuthState(
      MemberReport report, Optional<Endpoint> endpoint, Known known) {
    Optional<AuthState.Summary> now = report.auth();
    return now.equals(Optional.of(AuthState.Summary.UNTOUCHED))
        ? Optional.of(AuthState.UNTOUCHED)
        : known
            .auth()
            .filter(seen -> seen.clusterId().equals(report.clusterId()))
            .map(ClusterMemory.CachedAuth::state)
            .filter(state -> now.equals(Optional.of(state.summary())))
            .or(() ->
                now.flatMap(_ -> endpoint)
                    .flatMap(member -> clientFor(report).describeAuth(member).response()));
  }

  /// Fetches the tenants only if the leader reports that there are some.
  private Optional<List<Tenant>> fetchTenants(MemberReport report, Optional<Endpoint> endpoint) {
    return report.hasTenants()
        ? endpoint.flatMap(member -> clientFor(report).listTenants(member).response())
        : Optional.of(List.of());
  }

  StoreAdmin clientFor(MemberReport report) {
    return store.forElectionTimeout(report.timing().toMillis().electionMillis());
  }

  boolean confirmLeader(MemberReport report, Endpoint endpoint) {
    return clientFor(report)
        .confirmLeader(endpoint)
        .response()
        .filter(read -> read.confirms(report))
        .isPresent();
  }
}
