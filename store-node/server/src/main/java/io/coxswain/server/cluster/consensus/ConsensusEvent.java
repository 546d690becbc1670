package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.Input;
import io.coxswain.raft.Message;
import io.coxswain.raft.Payload;
import io.coxswain.raft.RaftStatus;
import io.coxswain.server.statemachine.contract.WriteClaim;
import io.coxswain.server.statemachine.membership.ReconfigCheck;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// The events of the consensus lane.
public sealed interface ConsensusEvent {

  /// An input for the Raft core, such as a message, a broken link or a compacted log.
  record Feed(Input input) implements ConsensusEvent {}

  /// A snapshot whose files are on disk.
  ///
  /// @param discard run on the apply lane if the core does not install it
  record OfferSnapshot(Message.InstallSnapshot message, Runnable discard)
      implements ConsensusEvent {}

  /// Hard state and entries of every Ready up to and including this one are on disk.
  record Persisted(long sequence) implements ConsensusEvent {}

  /// All peer messages that had arrived when [ConsensusLoop.Outlets#readPeerSockets()] was called have
  /// been delivered to this lane.
  record PeersRead() implements ConsensusEvent {}

  /// This member has applied the first entry of `term` and all earlier entries, and has responded
  /// to the calls that waited for them.
  record TermApplied(long term) implements ConsensusEvent {}

  /// A client request to append to the Raft log.
  record Propose(long requestId, Payload payload, WriteClaim claim) implements ConsensusEvent {
    /// Creates a request that cannot be withdrawn.
    public Propose(long requestId, Payload payload) {
      this(requestId, payload, new WriteClaim());
    }
  }

  /// The leader's own proposals. They are dropped unless this member leads `term`, and are never
  /// forwarded.
  record ProposeAsLeader(long term, List<Payload> payloads) implements ConsensusEvent {
    public ProposeAsLeader {
      payloads = List.copyOf(payloads);
    }
  }

  /// Like [ProposeAsLeader], but `committed` completes when the entries are committed in `term`, and
  /// otherwise fails.
  record CommitAsLeader(
      long term, List<Payload> payloads, CompletableFuture<Void> committed, long startNanos)
      implements ConsensusEvent {
    public CommitAsLeader {
      payloads = List.copyOf(payloads);
    }
  }

  /// A membership change to append if it passes the safety checks.
  ///
  /// @param check tests the change against the current Raft status. It runs in the [ConsensusLoop]
  ///     and must not block.
  /// @param onVerdict receives the verdict. Allowed means appended, not committed.
  record ProposeChange(
      Function<RaftStatus, ReconfigCheck.Verdict> check, Consumer<ReconfigCheck.Verdict> onVerdict)
      implements ConsensusEvent {}

  /// A ReadIndex request.
  ///
  /// @param awaitsApply if false, `reader` completes as soon as a quorum has confirmed the leader
  record Read(CompletableFuture<Void> reader, long startNanos, boolean awaitsApply)
      implements ConsensusEvent {
    /// A linearizable read. `reader` completes once everything committed before it is applied.
    public Read(CompletableFuture<Void> reader, long startNanos) {
      this(reader, startNanos, true);
    }
  }

  /// The cluster has removed this member, so pending calls will never receive their entry or read
  /// index.
  record Removed() implements ConsensusEvent {}

  /// Requests a leader transfer. `done` completes when the target is the leader.
  record Transfer(long target, CompletableFuture<Void> done) implements ConsensusEvent {}

  /// Requests the current Raft status.
  record Describe(CompletableFuture<RaftStatus> result) implements ConsensusEvent {}
}
