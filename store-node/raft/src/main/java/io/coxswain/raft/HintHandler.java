package io.coxswain.raft;

import io.coxswain.raft.progress.ProgressState;
import org.jspecify.annotations.Nullable;

/// Handles link events, snapshot results and transfer requests for the leader.
final class HintHandler {
  private final Core core;
  private final Peers peers;
  private final LeaderTiming tempo;
  private final LeadershipTransfer transfer;

  HintHandler(Core core, Peers peers, LeaderTiming tempo, LeadershipTransfer transfer) {
    this.core = core;
    this.peers = peers;
    this.tempo = tempo;
    this.transfer = transfer;
  }

  /// Handles an [Input.Hint], and returns whether the leader may have messages to send.
  boolean handle(Input.Hint hint) {
    return switch (hint) {
      case Input.TransferLeadership(long to) -> tryBeginTransfer(to);
      case Input.SnapshotSent(long to, boolean ok) -> {
        Peer peer = peers.get(to);
        if (peer != null) {
          peer.progress.onSnapshotSent(ok);
          peer.resetStallTimer(core.now());
        }
        yield false;
      }
      case Input.Unreachable(long id) -> {
        switchToProbing(peers.get(id));
        yield false;
      }
      case Input.PeerGone(long id) -> {
        switchToProbing(peers.get(id));
        yield false;
      }
      case Input.Reachable(long id) -> {
        Peer peer = peers.get(id);
        if (peer != null) {
          peer.progress.allowProbe();
        }
        yield peer != null;
      }
    };
  }

  private boolean tryBeginTransfer(long to) {
    Peer peer = peers.get(to);
    if (peer == null || !core.conf().isVoter(to)) {
      return false;
    }
    transfer.begin(peer, tempo.effectiveTimeoutNanos());
    return true;
  }

  /// Switches a peer to probing after message loss, because further pipelined appends would all be
  /// rejected.
  private static void switchToProbing(@Nullable Peer peer) {
    if (peer != null && peer.progress.state() == ProgressState.REPLICATE) {
      peer.progress.becomeProbe();
    }
  }
}
