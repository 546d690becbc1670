package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.Payload;
import io.coxswain.raft.ProposalResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/// Queues proposals and batches them for the Raft core. Proposals wait while there is no leader
/// or an fsync is overdue, and are retried if the core refuses them temporarily. Confined to the
/// consensus lane.
///
/// The queue has no timeouts. A request whose caller has stopped waiting is dropped when it reaches
/// the head.
final class ProposalQueue {
  /// The size limit of a batch, which is that of one append message, as in etcd.
  private static final long BATCH_BYTES_MAX = 1 << 20;

  private static final int BATCH_COUNT_MAX = 1024;

  private final ArrayDeque<ConsensusEvent.Propose> waiting = new ArrayDeque<>();
  private final LongPredicate isWaiting;
  private final LongConsumer withdrawn;
  private boolean paused;

  /// @param isWaiting whether a caller still waits for a request ID
  /// @param withdrawn receives the ID of each request that is dropped because its client was
  ///     redirected or has given up
  ProposalQueue(LongPredicate isWaiting, LongConsumer withdrawn) {
    this.withdrawn = withdrawn;
    this.isWaiting = isWaiting;
  }

  void add(ConsensusEvent.Propose request) {
    waiting.add(request);
  }

  /// Returns requests to the head of the queue, because they arrived before the others.
  void addFirst(List<ConsensusEvent.Propose> requests) {
    for (int i = requests.size() - 1; i >= 0; i--) {
      waiting.addFirst(requests.get(i));
    }
  }

  /// The number of requests that wait for a leader, for the disk or for space in the log.
  int size() {
    return waiting.size();
  }

  /// Resumes batching after a temporary refusal.
  void resume() {
    paused = false;
  }

  /// The next batch for the core, or an empty list. The core requires a timing change to be in a
  /// batch of its own.
  List<ConsensusEvent.Propose> nextBatch() {
    List<ConsensusEvent.Propose> batch = new ArrayList<>();
    long bytes = 0;
    while (!paused && !waiting.isEmpty() && batch.size() < BATCH_COUNT_MAX) {
      ConsensusEvent.Propose next = waiting.getFirst();
      if (!isWaiting.test(next.requestId())) {
        waiting.removeFirst();
        continue;
      }
      boolean alone = next.payload() instanceof Payload.Retiming;
      bytes += next.payload().sizeBytes();
      if (!batch.isEmpty() && (alone || bytes > BATCH_BYTES_MAX)) {
        break;
      }
      if (!next.claim().tryClaim()) {
        withdrawn.accept(waiting.removeFirst().requestId());
        continue;
      }
      batch.add(waiting.removeFirst());
      if (alone) {
        break;
      }
    }
    return batch;
  }

  /// Requeues a batch that the core refused, or fails it if the reason is not temporary.
  ///
  /// @param refused receives each request that will never be appended, with the reason
  void onRefused(
      List<ConsensusEvent.Propose> batch,
      ProposalResult.Reason reason,
      BiConsumer<ConsensusEvent.Propose, ProposalResult.Reason> refused) {
    if (isRetryable(reason)) {
      batch.forEach(request -> request.claim().release());
      addFirst(batch);
      paused = true;
    } else {
      batch.forEach(request -> refused.accept(request, reason));
    }
  }

  private static boolean isRetryable(ProposalResult.Reason reason) {
    return switch (reason) {
      case NO_LEADER, TRANSFERRING, FULL, NOT_READY -> true;
      case PENDING_CONF_CHANGE,
          PENDING_TIMING_CHANGE,
          STALE_TIMING_EPOCH,
          INVALID_CONF_CHANGE,
          TOO_MANY_LEARNERS,
          MIXED_BATCH ->
          false;
    };
  }
}
