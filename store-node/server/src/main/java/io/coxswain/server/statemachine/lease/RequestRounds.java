package io.coxswain.server.statemachine.lease;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Batches of requests that each wait for a Raft operation. The rounds overlap, so that a request
/// waits for only one round trip. They finish in order, and a failure also fails all later rounds,
/// so a round may rely on the earlier ones. Confined to the lessor's lane.
final class RequestRounds {
  private record Round(List<LessorRequest> requests, CompletableFuture<Void> operation) {}

  private final ArrayDeque<Round> rounds = new ArrayDeque<>();
  private final Runnable wake;
  private int requestCount;

  /// @param wake wakes the lane when an operation has completed
  RequestRounds(Runnable wake) {
    this.wake = wake;
  }

  void add(List<LessorRequest> requests, CompletableFuture<Void> operation) {
    rounds.add(new Round(requests, operation));
    requestCount += requests.size();
    // The round must hold `operation` itself, not the future that whenComplete returns. That second
    // future completes only after `wake` has run, so the woken lane could find it incomplete.
    var _ = operation.whenComplete((_, _) -> wake.run());
  }

  int requestCount() {
    return requestCount;
  }

  /// Removes the rounds that have finished, and passes their requests to one of the callbacks.
  void finish(
      Consumer<List<LessorRequest>> onSuccess,
      BiConsumer<List<LessorRequest>, WireError> onFailure) {
    while (!rounds.isEmpty() && rounds.element().operation().isDone()) {
      CompletableFuture<Void> operation = rounds.element().operation();
      if (operation.isCompletedExceptionally()) {
        onFailure.accept(
            removeAll(),
            operation.exceptionNow() instanceof RequestFailed refused
                ? refused.error()
                : WireError.NOT_LEADER);
      } else {
        List<LessorRequest> requests = rounds.remove().requests();
        requestCount -= requests.size();
        onSuccess.accept(requests);
      }
    }
  }

  List<LessorRequest> removeAll() {
    List<LessorRequest> all = new ArrayList<>();
    rounds.forEach(round -> all.addAll(round.requests()));
    rounds.clear();
    requestCount = 0;
    return all;
  }
}
