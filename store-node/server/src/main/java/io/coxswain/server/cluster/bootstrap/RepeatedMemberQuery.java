package io.coxswain.server.cluster.bootstrap;

import com.google.common.base.Throwables;
import io.coxswain.api.peer.RecallReply;
import io.coxswain.api.peer.RecallRequest;
import io.coxswain.server.cluster.peer.MemberNetwork;
import io.coxswain.server.cluster.timing.Deadlines;
import io.grpc.Status;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// A request that a starting member repeats to the same addresses until enough have responded.
///
/// The member knows neither the round-trip times nor the cluster's timeouts yet. So each attempt
/// has a timeout that suits the slowest supported network, and a late response counts in a later
/// round. An unresponsive address delays a round by at most the retry interval.
final class RepeatedMemberQuery {
  private final MemberNetwork transport;
  private final RecallRequest request;
  private final Duration retry;

  /// For each address, the attempts that are in progress and the newest that has ended, oldest first.
  private final Map<URI, List<CompletableFuture<RecallReply>>> attempts = new LinkedHashMap<>();

  private final List<String> failures = new ArrayList<>();

  /// @param addresses the URLs of each member, of which the first is used
  /// @param retry how long a round waits for all responses
  RepeatedMemberQuery(
      MemberNetwork transport, List<List<URI>> addresses, RecallRequest request, Duration retry) {
    this.transport = transport;
    this.request = request;
    this.retry = retry;
    addresses.forEach(urls -> attempts.put(urls.getFirst(), new ArrayList<>()));
  }

  /// Sends the request to every address once more, and returns the newest response of each.
  List<RecallReply> sendRound() throws InterruptedException {
    CountDownLatch ended = new CountDownLatch(attempts.size());
    attempts.forEach((address, earlier) -> {
      CompletableFuture<RecallReply> attempt =
          transport.queryMemberRecord(address, request, Deadlines.FIRST_RESPONSE);
      earlier.add(attempt);
      var _ = attempt.whenComplete((_, _) -> ended.countDown());
    });
    var _ = ended.await(retry.toNanos(), TimeUnit.NANOSECONDS);
    failures.clear();
    List<RecallReply> replies = new ArrayList<>();
    attempts.forEach((address, calls) -> collectNewestResult(address, calls, replies));
    return replies;
  }

  private void collectNewestResult(
      URI address, List<CompletableFuture<RecallReply>> calls, List<RecallReply> replies) {
    for (int i = calls.size() - 1; i >= 0; i--) {
      CompletableFuture<RecallReply> attempt = calls.get(i);
      if (attempt.isDone()) {
        calls.subList(0, i).clear();
        if (attempt.isCompletedExceptionally()) {
          Status status = Status.fromThrowable(attempt.exceptionNow());
          failures.add("%s: %s".formatted(address, describe(status)));
        } else {
          replies.add(attempt.resultNow());
        }
        return;
      }
    }
    failures.add(address + ": no response yet");
  }

  private static String describe(Status status) {
    // If a response is not HTTP/2, Netty's error quotes its first bytes in hex. 485454502f is
    // "HTTP/".
    boolean http1 =
        Throwables.getCausalChain(status.asException()).stream()
            .anyMatch(cause -> String.valueOf(cause.getMessage()).contains("485454502f"));
    return http1
        ? "it responds with HTTP/1.1, as a member of etcd does. Coxswain and etcd cannot be mixed"
            + " in one cluster: remove this member there, then swap all members at once, import"
            + " the data live or restore a snapshot (docs/migrate-from-etcd.md)"
        : String.valueOf(status.getDescription());
  }

  /// Whether an address has neither responded nor failed yet.
  boolean isWaiting() {
    return attempts.values().stream().anyMatch(calls -> calls.stream().noneMatch(Future::isDone));
  }

  /// Describes why addresses have not responded, as a parenthesized suffix for a log message. Empty
  /// if all have responded.
  String describeFailures() {
    return failures.isEmpty() ? "" : " (%s)".formatted(String.join("; ", failures));
  }
}
