package io.coxswain.raft;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// The ReadIndex requests that a follower has forwarded to the leader. Each is completed or dropped
/// exactly once.
///
/// Requests do not time out here, so reads work at any latency. The response to one request also
/// completes all older reads, because that request was sent after they arrived. For the same
/// reason, only the newest request is resent in case a message was lost.
final class ForwardedReads {
  private final Core core;

  /// Request IDs, oldest first.
  private final SequencedSet<Long> waiting = new LinkedHashSet<>();

  private long repeatAtNanos;

  ForwardedReads(Core core) {
    this.core = core;
  }

  void forward(long requestId, long leader) {
    if (leader == MemberId.NONE || waiting.size() >= core.config.pendingReadsMax()) {
      core.outbox.dropRead(requestId);
      return;
    }
    waiting.addLast(requestId);
    sendNewestRequest(leader);
  }

  void onReply(Message.ReadReply reply) {
    while (waiting.contains(reply.requestId())) {
      core.outbox.completeRead(waiting.removeFirst(), reply.index());
    }
  }

  void resendIfDue(long leader) {
    if (Deadline.isDue(core.now(), deadlineNanos())) {
      sendNewestRequest(leader);
    }
  }

  private void sendNewestRequest(long leader) {
    repeatAtNanos =
        core.now() + Timing.HEARTBEATS_PER_ELECTION_MIN * core.timing.current().heartbeatNanos();
    core.outbox.sendNow(new Message.ReadRequest(core.id(), leader, core.term(), waiting.getLast()));
  }

  long deadlineNanos() {
    return waiting.isEmpty() ? Deadline.NEVER : repeatAtNanos;
  }

  void dropAll() {
    waiting.forEach(core.outbox::dropRead);
    waiting.clear();
  }
}
