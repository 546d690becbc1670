package io.coxswain.operator.observe;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Endpoint;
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

/// Asks every member at once, each with its own deadline.
public final class MemberPoll {

  private final StoreAdmin store;
  private final Executor executor;
  private final UnaryOperator<Endpoint> route;

  /// @param executor runs as many calls at once as a cluster has members
  public MemberPoll(StoreAdmin store, Executor executor) {
    this(store, executor, UnaryOperator.identity());
  }

  /// For members that are reached from outside of their network.
  ///
  /// @param route from a pod's endpoint to the one that is called
  public MemberPoll(StoreAdmin store, Executor executor, UnaryOperator<Endpoint> route) {
    this.route = route;

    this.store = store;
    this.executor = executor;
  }

  /// What was seen before.
  ///
  /// @param clusterId the cluster whose leader comes first: after a quorum was recovered, old members may
  ///     come back and elect one as well
  /// @param auth users and roles
  record Known(Optional<String> clusterId, Optional<ClusterMemory.SeenAuth> auth) {
    static Known of(UserAnnotations annotations, StoreClusterStatus status, ClusterMemory memory) {
      return new Known(
          annotations.acceptedClusterId().or(() -> Optional.ofNullable(status.clusterId())),
          memory.auth());
    }

    /// Of several members that claim to lead, the greatest counts.
    Comparator<MemberReport> leaderOrder() {
      return Comparator.comparing(
              (MemberReport report) -> clusterId.equals(Optional.of(report.clusterId().toString())))
          .thenComparingLong(report -> report.raft().term());
    }
  }

  /// What each pod's member answers, by pod. Once one that leads has answered, the others are not waited
  /// for much longer: a leader must be in status within two seconds, also when the one before it is
  /// silent.
  ///
  /// @param electionMillis as the status has it
  SortedMap<String, Answer<MemberReport>> ask(
      Collection<PodView> pods, StoreAccess access, long electionMillis) {
    StoreAdmin timed = store.following(electionMillis);
    Map<String, Answer<MemberReport>> answers = new ConcurrentHashMap<>();
    CompletableFuture<@Nullable Void> leaderAnswered = new CompletableFuture<>();
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (PodView pod : pods) {
      Optional<Endpoint> endpoint = endpoint(access, pod);
      if (endpoint.isEmpty()) {
        answers.put(pod.name(), new Answer.NotAsked<>("its pod is not running"));
      } else {
        calls.add(
            CompletableFuture.runAsync(
                () -> {
                  Answer<MemberReport> answer = timed.describe(endpoint.get());
                  answers.put(pod.name(), answer);
                  if (answer.answer().filter(report -> report.raft().leading()).isPresent()) {
                    leaderAnswered.complete(null);
                  }
                },
                executor));
      }
    }
    CompletableFuture<?> enough =
        leaderAnswered.thenRunAsync(
            () -> {},
            CompletableFuture.delayedExecutor(
                timed.deadlines().afterTheLeader().toMillis(), TimeUnit.MILLISECONDS, executor));
    CompletableFuture.anyOf(
            CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)), enough)
        .join();
    SortedMap<String, Answer<MemberReport>> known = new TreeMap<>(answers);
    pods.forEach(pod ->
        known.putIfAbsent(
            pod.name(),
            new Answer.Unreachable<>("it responded much later than the leader, or not at all")));
    return known;
  }

  /// The answers of members that are not asked.
  static SortedMap<String, Answer<MemberReport>> skip(Collection<String> pods, String why) {
    SortedMap<String, Answer<MemberReport>> answers = new TreeMap<>();
    pods.forEach(pod -> answers.put(pod, new Answer.NotAsked<>(why)));
    return answers;
  }

  /// The member that leads in the newest term, and whether a read proves that it still does. An older
  /// leader may not know yet that it was deposed; the read would find out.
  ///
  /// @param known what was seen before
  Optional<LeaderView> leader(
      SortedMap<String, Answer<MemberReport>> answers,
      SortedMap<String, PodView> pods,
      Known known,
      StoreAccess access) {
    return answers.entrySet().stream()
        .filter(entry -> entry.getValue().answer().filter(r -> r.raft().leading()).isPresent())
        .map(entry -> Map.entry(entry.getKey(), entry.getValue().answer().orElseThrow()))
        .max(Map.Entry.comparingByValue(known.leaderOrder()))
        .map(entry ->
            leaderView(
                entry.getKey(),
                entry.getValue(),
                Optional.ofNullable(pods.get(entry.getKey()))
                    .flatMap(pod -> endpoint(access, pod))
                    .filter(endpoint -> proven(entry.getValue(), endpoint)),
                known));
  }

  /// @param confirmed the leader's endpoint; empty if no read has confirmed it
  LeaderView leaderView(
      String name, MemberReport report, Optional<Endpoint> confirmed, Known known) {
    return new LeaderView(
        name,
        report,
        confirmed.isPresent(),
        confirmed.flatMap(_ -> auth(report, confirmed, known)),
        confirmed.flatMap(_ -> tenants(report, confirmed)));
  }

  Optional<Endpoint> endpoint(StoreAccess access, PodView pod) {
    return access.endpoint(pod).map(route);
  }

  /// Asks at peer ports, all at once, and returns the responses under the same keys.
  SortedMap<String, Answer<MemberReport>> askPeers(
      Map<String, Endpoint> peers, long electionMillis) {
    StoreAdmin timed = store.following(electionMillis);
    Map<String, CompletableFuture<Answer<MemberReport>>> calls = new HashMap<>();
    peers.forEach((url, peer) ->
        calls.put(url, CompletableFuture.supplyAsync(() -> timed.describePeer(peer), executor)));
    SortedMap<String, Answer<MemberReport>> answers = new TreeMap<>();
    calls.forEach((url, call) -> answers.put(url, call.join()));
    return answers;
  }

  /// Asked for only when something has changed: there may be many.
  private Optional<AuthState> auth(MemberReport report, Optional<Endpoint> endpoint, Known known) {
    Optional<AuthState.Summary> now = report.auth();
    return now.equals(Optional.of(AuthState.Summary.UNTOUCHED))
        ? Optional.of(AuthState.UNTOUCHED)
        : known
            .auth()
            .filter(seen -> seen.clusterId().equals(report.clusterId()))
            .map(ClusterMemory.SeenAuth::state)
            .filter(state -> now.equals(Optional.of(state.summary())))
            .or(() ->
                now.flatMap(_ -> endpoint)
                    .flatMap(member -> following(report).auth(member).answer()));
  }

  /// A cluster without limits is not asked.
  private Optional<List<Tenant>> tenants(MemberReport report, Optional<Endpoint> endpoint) {
    return report.hasTenants()
        ? endpoint.flatMap(member -> following(report).tenants(member).answer())
        : Optional.of(List.of());
  }

  StoreAdmin following(MemberReport report) {
    return store.following(report.timing().millis().electionMillis());
  }

  boolean proven(MemberReport report, Endpoint endpoint) {
    return following(report)
        .confirm(endpoint)
        .answer()
        .filter(read -> read.confirms(report))
        .isPresent();
  }
}
