package io.coxswain.server.cluster.forward;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.statemachine.contract.Causes;
import io.coxswain.server.statemachine.contract.LeaderFeed;
import io.coxswain.server.statemachine.contract.Reads;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/// Sends idempotent requests to the leader, and resends pending ones when the leader changes.
/// Waiting for the old leader is not enough: if it is partitioned it never responds, and a short
/// lease would expire before the request timed out. Thread-safe.
final class LeaderCalls {
  /// The retry limit after a leader change. Retries are needed because a new leader rejects
  /// requests until it has applied its first entry.
  private static final int RETRIES_MAX = 3;

  private final LeaderFeed leaders;
  private final Reads reads;

  /// The calls in flight, in insertion order so that the simulation is deterministic. Guarded by
  /// `this`.
  private final Set<Call<?>> waiting = new LinkedHashSet<>();

  LeaderCalls(LeaderFeed leaders, Reads reads) {
    this.leaders = leaders;
    this.reads = reads;
    var _ = leaders.subscribe(lead -> onLeaderChange(lead.leaderId()));
  }

  /// @param request sends the request to the member with the given ID
  <T> CompletableFuture<T> call(LongFunction<CompletableFuture<T>> request) {
    Call<T> call = new Call<>(request);
    call.send();
    return call.result;
  }

  private void onLeaderChange(long leader) {
    List<Call<?>> stale;
    synchronized (this) {
      stale = waiting.stream().filter(call -> leader != 0 && call.target != leader).toList();
      stale.forEach(waiting::remove);
    }
    if (!stale.isEmpty()) {
      retry(stale);
    }
  }

  /// Resends the calls after a linearizable read. The read delays them until the new leader has
  /// committed an entry, because the leader would reject them before that. Waiting for the read
  /// also moves the resending off the consensus lane.
  private void retry(List<Call<?>> calls) {
    var _ = reads.awaitReadIndex().whenComplete((_, _) -> calls.forEach(Call::send));
  }

  private final class Call<T> {
    private final LongFunction<CompletableFuture<T>> request;
    private final CompletableFuture<T> result = new CompletableFuture<>();

    // `target` and `attempts` are guarded by the lock of the enclosing LeaderCalls.
    private long target;
    private int attempts;

    Call(LongFunction<CompletableFuture<T>> request) {
      this.request = request;
    }

    void send() {
      if (result.isDone()) {
        return;
      }
      long leader;
      int attempt;
      synchronized (LeaderCalls.this) {
        leader = leaders.latest().leaderId();
        target = leader;
        attempt = attempts++;
        waiting.add(this);
      }
      CompletableFuture<T> response =
          leader == 0
              ? CompletableFuture.failedFuture(new RequestFailed(WireError.NO_LEADER))
              : request.apply(leader);
      var _ =
          response.whenComplete((value, failure) -> {
            boolean latest = finishAttempt(attempt);
            if (failure == null) {
              result.complete(value);
            } else if (latest) {
              failOrRetry(attempt, Causes.unwrap(failure));
            }
          });
    }

    /// Ends an attempt. Returns false if a later attempt has replaced it.
    private boolean finishAttempt(int attempt) {
      synchronized (LeaderCalls.this) {
        boolean latest = attempt == attempts - 1;
        if (latest) {
          waiting.remove(this);
        }
        return latest;
      }
    }

    private void failOrRetry(int attempt, Throwable failure) {
      boolean notLeader =
          failure instanceof RequestFailed rejected && rejected.error() == WireError.NOT_LEADER;
      if (notLeader && attempt > 0 && attempt < RETRIES_MAX) {
        retry(List.of(this));
      } else if (notLeader) {
        // Replace "not leader" with "leader changed". Clients expect any member to serve these
        // calls, and do not retry "not leader".
        result.completeExceptionally(new RequestFailed(WireError.LEADER_CHANGED));
      } else {
        result.completeExceptionally(failure);
      }
    }
  }
}
