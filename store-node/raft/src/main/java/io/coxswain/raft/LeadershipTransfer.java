package io.coxswain.raft;

/// Transfers leadership to a chosen voter (thesis 3.10). The leader rejects proposals, waits until
/// the target has its whole log, and sends it [Message.TimeoutNow]. The transfer is aborted after
/// an election timeout, so that a failed target does not block the cluster.
final class LeadershipTransfer {
  private final Core core;
  private long target = MemberId.NONE;
  private long deadlineNanos = Deadline.NEVER;

  LeadershipTransfer(Core core) {
    this.core = core;
  }

  long target() {
    return target;
  }

  boolean isInProgress() {
    return target != MemberId.NONE;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  void begin(Peer peer, long timeoutNanos) {
    if (peer.id == target) {
      return;
    }
    target = peer.id;
    deadlineNanos = core.now() + timeoutNanos;
    peer.progress.allowProbe();
    sendTimeoutNowIfCaughtUp(peer);
  }

  /// Tells `peer` to campaign if it is the target and has the whole log. This repeats on each
  /// response, because the message may be lost. A duplicate has a stale term and is ignored.
  void sendTimeoutNowIfCaughtUp(Peer peer) {
    if (peer.id == target && peer.progress.match() == core.log.lastIndex()) {
      core.outbox.sendNow(new Message.TimeoutNow(core.id(), target, core.term()));
    }
  }

  void abortIfExpired() {
    if (Deadline.isDue(core.now(), deadlineNanos)) {
      abort();
    }
  }

  void abort() {
    target = MemberId.NONE;
    deadlineNanos = Deadline.NEVER;
  }
}
