package io.coxswain.raft;

import io.coxswain.raft.progress.Progress;
import io.coxswain.raft.progress.ProgressState;
import java.util.List;

/// The leader's side of log replication.
final class Replication {
  private final Core core;
  private final CommitDelay commitDelay;

  Replication(Core core, CommitDelay commitDelay) {
    this.core = core;
    this.commitDelay = commitDelay;
  }

  /// Sends `peer` its missing entries, up to the in-flight limits. Also sends the commit index,
  /// unless [CommitDelay] defers it.
  void send(Peer peer, long windowNanos) {
    Progress progress = peer.progress;
    if (progress.next() <= core.log.baseIndex()) {
      requestSnapshot(peer, windowNanos);
      return;
    }
    while (progress.maySend() && needsAppend(progress)) {
      List<Entry> entries = core.log.slice(progress.next(), core.config.appendBytesMax());
      if (entries.isEmpty() && progress.state() == ProgressState.REPLICATE) {
        break; // The entries are being read back from disk.
      }
      sendAppend(peer, entries, false);
    }
    boolean canWait = commitDelay.isWaiting() && !peer.awaitsCommit();
    if (progress.needsCommitUpdate(core.log.commit()) && !canWait) {
      sendAppend(peer, List.of(), true);
    }
  }

  /// Whether to send an append. A probe is needed even without new entries, to find where the logs
  /// match.
  private boolean needsAppend(Progress progress) {
    return progress.state() == ProgressState.PROBE || progress.next() <= core.log.lastIndex();
  }

  /// Requests a snapshot for a peer whose next entries were compacted, even if appends are in
  /// flight. An unresponsive peer gets no snapshot. A failed transfer is retried at most once per
  /// heartbeat interval.
  private void requestSnapshot(Peer peer, long windowNanos) {
    boolean due = peer.progress.state() == ProgressState.REPLICATE || peer.progress.maySend();
    if (!due || !peer.isRecentlyActive(core.now(), windowNanos)) {
      return;
    }
    long minimumIndex = core.log.baseIndex();
    peer.progress.becomeSnapshot(minimumIndex);
    core.outbox.sendSnapshot(peer.id, core.term(), minimumIndex);
  }

  private void sendAppend(Peer peer, List<Entry> entries, boolean commitOnly) {
    Progress progress = peer.progress;
    long prevIndex = progress.next() - 1;
    long commit = core.log.commit();
    core.outbox.sendNow(
        new Message.Append(
            core.id(),
            peer.id,
            core.term(),
            prevIndex,
            core.log.termAt(prevIndex),
            entries,
            commit,
            commitOnly));
    progress.onSent(entries.size(), Entry.sizeBytesOf(entries), commit);
  }

  /// Sends an empty append to a live peer whose acknowledgements have stalled, in case an append
  /// was lost. It is cheap, and the response shows where the logs match.
  void probeIfStalled(Peer peer, long heartbeatNanos) {
    Progress progress = peer.progress;
    boolean behind =
        progress.state() == ProgressState.PROBE || progress.match() < core.log.lastIndex();
    boolean stalled = peer.appendStallNanos(core.now()) >= heartbeatNanos;
    if (!behind || !stalled || progress.state() == ProgressState.SNAPSHOT) {
      return;
    }
    peer.resetStallTimer(core.now());
    if (progress.next() > core.log.baseIndex()) {
      sendAppend(peer, List.of(), false);
    } else {
      progress.allowProbe();
    }
  }

  /// Handles an append response. Returns whether the peer's match index advanced.
  boolean handleReply(Peer peer, Message.AppendReply reply) {
    peer.resetStallTimer(core.now());
    Progress progress = peer.progress;
    if (reply.index() > core.log.lastIndex() || reply.index() < 0) {
      core.countIgnoredMessage();
      return false;
    }
    if (!reply.rejected()) {
      return progress.onAccepted(reply.index(), core.log.firstIndex());
    }
    // To find where the logs match, the follower has skipped its entries whose term is too high. Do
    // the same in the leader's log: skip the entries with a term above `hintTerm`.
    long hint = Math.clamp(reply.hintIndex(), 0, core.log.lastIndex());
    progress.onRejected(reply.index(), core.log.findConflictByTerm(hint, reply.hintTerm()));
    return false;
  }
}
