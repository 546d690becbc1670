package io.coxswain.operator.observe;

import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.ReadProof;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.storeclient.Tenant;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.LeaderView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.StoreAccess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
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
  record Known(Optional<String> clusterId, Optional<ClusterMemory.SeenAuth> auth) {}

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
      Optional<Endpoint> endpoint = access.endpoint(pod).map(route);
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
        .max(
            Comparator.comparing((Map.Entry<String, MemberReport> entry) ->
                    known.clusterId().equals(Optional.of(entry.getValue().clusterId().toString())))
                .thenComparingLong(entry -> entry.getValue().raft().term()))
        .map(entry -> {
          MemberReport report = entry.getValue();
          Optional<Endpoint> endpoint =
              Optional.ofNullable(pods.get(entry.getKey())).flatMap(access::endpoint).map(route);
          boolean proven = proven(report, endpoint);
          return new LeaderView(
              entry.getKey(),
              report,
              proven,
              proven ? auth(report, endpoint, known) : Optional.empty(),
              proven ? tenants(report, endpoint) : Optional.empty());
        });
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

  private StoreAdmin following(MemberReport report) {
    return store.following(report.timing().millis().electionMillis());
  }

  private boolean proven(MemberReport report, Optional<Endpoint> endpoint) {
    Optional<ReadProof> proof =
        endpoint.flatMap(member -> following(report).confirm(member).answer());
    return proof
        .filter(read -> read.memberId().equals(report.memberId()))
        .filter(read -> read.term() == report.raft().term())
        .isPresent();
  }
}
