package io.coxswain.server.node;

import io.coxswain.raft.MemberId;
import io.coxswain.server.cluster.timing.Deadlines;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes a stopping member out of service without failing the writes of its clients.
record GracefulStop(MemberCore.Running core, ClientServer clients, Deadlines deadlines) {
  private static final Logger LOG = LoggerFactory.getLogger(GracefulStop.class);

  /// Transfers leadership, and closes the client ports. An interrupt ends the waits.
  ///
  /// @param removed whether the cluster has removed this member
  void run(boolean removed) {
    try {
      transferLeadership();
      if (removed) {
        core.requests().close();
        core.requests().failInFlight();
        var _ = clients.drain(deadlines.drainTimeout(core.membership().wasAskedToRemoveItself()));
      } else {
        drain();
      }
    } catch (InterruptedException stopNow) {
      Thread.currentThread().interrupt();
    }
    core.requests().close();
    clients.close(Duration.ZERO);
  }

  /// Waits until the new leader has committed an entry. Stopping earlier would take CPU time and a
  /// voter from the cluster while writes are waiting.
  private void transferLeadership() throws InterruptedException {
    CompletableFuture<Boolean> transfer = core.leadership().stepDown(MemberId.NONE);
    try {
      transfer
          .thenCompose(transferred ->
              transferred
                  ? core.requests().awaitReadIndex()
                  : CompletableFuture.completedFuture(null))
          .get(deadlines.shutdownTransferTimeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException notInTime) {
      if (transfer.state() != Future.State.SUCCESS) {
        LOG.warn("leader transfer timed out; the remaining members will elect a leader");
      }
    }
  }

  /// Watches and waiting locks never end by themselves, so they get only a short time. A write gets
  /// its whole timeout, as in etcd, because its client could neither know its outcome nor retry it.
  private void drain() throws InterruptedException {
    Duration period = deadlines.drainTimeout(false);
    if (drainFor(period)) {
      return;
    }
    LOG.info("waiting for the writes in flight");
    for (Duration left = deadlines.requestTimeout(); left.isPositive(); left = left.minus(period)) {
      if (drainFor(period)) {
        return;
      }
    }
    LOG.warn("writes in flight did not end in time; their outcome is unknown");
  }

  /// Returns whether all calls have ended, or no write was in flight during the whole period. The
  /// responses of earlier writes have then been sent.
  private boolean drainFor(Duration period) throws InterruptedException {
    long ended = core.requests().endedWrites();
    return clients.drain(period) || core.requests().submittedWrites() == ended;
  }
}
