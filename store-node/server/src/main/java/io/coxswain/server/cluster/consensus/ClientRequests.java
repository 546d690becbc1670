package io.coxswain.server.cluster.consensus;

import io.coxswain.api.error.WireError;
import io.coxswain.raft.Input;
import io.coxswain.raft.Payload;
import io.coxswain.raft.ProposalResult;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.Ready;
import io.coxswain.raft.RoleKind;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.cluster.state.ApplierEvent;
import io.coxswain.server.statemachine.membership.ReconfigCheck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Submits clients' writes, reads and membership changes to the Raft core, and handles the results.
/// The writes of one turn of the lane are batched, and its reads share one ReadIndex round.
/// Confined to the consensus lane.
final class ClientRequests {
  private static final Logger LOG = LoggerFactory.getLogger(ClientRequests.class);

  private final Consumer<Input> core;
  private final Consumer<ApplierEvent> applier;
  private final BooleanSupplier diskOverdue;
  private final BooleanSupplier diskFull;
  private final PendingCalls pending;
  private final ProposalQueue proposals;
  private final InFlightProposals inFlight;
  private final ReadIndexBatches reads;
  private final CommitWaiters commits = new CommitWaiters();

  /// The reads that were given to the applier on a full disk. They time out, because the applier may
  /// not advance for days, and they would fill the memory.
  private final ArrayDeque<ConsensusEvent.Read> readsOnFullDisk = new ArrayDeque<>();

  /// One callback for each submitted batch, in the order in which the core returns its results.
  private final ArrayDeque<Consumer<ProposalResult>> resultHandlers = new ArrayDeque<>();

  /// @param core steps the Raft core with an input
  /// @param applier receives reads that wait for their read index to be applied
  /// @param diskOverdue whether an fsync of the WAL is overdue
  /// @param diskFull whether the disk has no space for this member to apply new writes
  /// @param reads must be used only by this lane
  ClientRequests(
      Consumer<Input> core,
      Consumer<ApplierEvent> applier,
      BooleanSupplier diskOverdue,
      BooleanSupplier diskFull,
      PendingCalls pending,
      ReadIndexBatches reads) {
    this.core = core;
    this.applier = applier;
    this.diskOverdue = diskOverdue;
    this.diskFull = diskFull;
    this.pending = pending;
    this.proposals =
        new ProposalQueue(
            pending.requests()::isWaiting, id -> pending.requests().fail(id, WireError.CANCELED));
    this.inFlight = new InFlightProposals(pending.requests()::isWaiting);
    this.reads = reads;
  }

  void add(ConsensusEvent.Propose request) {
    proposals.add(request);
  }

  void add(ConsensusEvent.Read read) {
    reads.add(read);
  }

  /// The number of linearizable reads that have failed since startup. Thread-safe.
  long failedReads() {
    return reads.failedReads();
  }

  /// The number of ReadIndex rounds since startup that exceeded the slow-read threshold.
  /// Thread-safe.
  long slowReadRounds() {
    return reads.slowRounds();
  }

  /// Submits all queued writes and reads. Call it only while a leader is known. Without a leader,
  /// requests stay queued until one is elected or they time out, as in etcd.
  ///
  /// Writes also stay queued while an fsync is overdue or the disk is full. The others would commit them, but this
  /// member could not respond, and a client that retries after a timeout would write twice.
  ///
  /// @param reachesLeader false while the link to the leader is down. After a partition, the leader's
  ///     link to this member can be up first. A write that is dropped then would wait for its timeout.
  void submitQueued(long nowNanos, boolean reachesLeader) {
    if (proposals.size() > 0
        && reachesLeader
        && !diskOverdue.getAsBoolean()
        && !diskFull.getAsBoolean()) {
      submitWrites();
    }
    OptionalLong round = reads.startRound(nowNanos);
    if (round.isPresent()) {
      core.accept(new Input.ReadIndex(round.getAsLong()));
    }
  }

  private void submitWrites() {
    proposals.resume();
    for (var batch = proposals.nextBatch(); !batch.isEmpty(); batch = proposals.nextBatch()) {
      List<ConsensusEvent.Propose> submitted = batch;
      core.accept(
          new Input.Propose(submitted.stream().map(ConsensusEvent.Propose::payload).toList()));
      resultHandlers.add(result -> onProposalResult(submitted, result));
    }
  }

  /// Proposes the payloads if this member is still the leader of `term`, and otherwise drops them.
  ///
  /// @param status the core's current status, not the published view. The core may have learned of
  ///     a new leader earlier in this turn of the lane. It would then forward the payloads to that
  ///     leader, although they may be outdated, such as revocations of leases that are still alive.
  void proposeAsLeader(RaftStatus status, long term, List<Payload> payloads) {
    if (leads(status, term)) {
      core.accept(new Input.Propose(payloads));
      resultHandlers.add(_ -> {});
    } else {
      LOG.debug("dropped a proposal from a former leader");
    }
  }

  /// Like [#proposeAsLeader], but reports the commit. A leader that accepts no proposals, as during
  /// a transfer, fails the request with `NOT_LEADER`.
  void commitAsLeader(RaftStatus status, ConsensusEvent.CommitAsLeader request) {
    if (!leads(status, request.term())) {
      CommitWaiters.fail(request.committed(), WireError.NOT_LEADER);
      return;
    }
    core.accept(new Input.Propose(request.payloads()));
    resultHandlers.add(result -> {
      if (result instanceof ProposalResult.Accepted(_, long firstIndex, int count)) {
        commits.add(request, firstIndex + count - 1);
      } else {
        CommitWaiters.fail(request.committed(), WireError.NOT_LEADER);
      }
    });
  }

  private static boolean leads(RaftStatus status, long term) {
    return status.role() == RoleKind.LEADER && status.term() == term;
  }

  void proposeChange(RaftStatus status, ConsensusEvent.ProposeChange proposal) {
    ReconfigCheck.Verdict verdict = proposal.check().apply(status);
    if (verdict instanceof ReconfigCheck.Verdict.Allowed(var change)) {
      core.accept(new Input.ProposeConfChange(change));
      resultHandlers.add(result ->
          proposal
              .onVerdict()
              .accept(
                  result instanceof ProposalResult.Refused(ProposalResult.Reason why)
                      ? new ReconfigCheck.Verdict.Denied(toWireError(why))
                      : verdict));
    } else {
      proposal.onVerdict().accept(verdict);
    }
  }

  /// Handles the read and proposal results in a Ready.
  void onReady(Ready ready) {
    ready.readStates().forEach(this::serveReads);
    ready.droppedReads().forEach(reads::retryRound);
    ready.proposals().forEach(result -> resultHandlers.removeFirst().accept(result));
    ready.hardState().ifPresent(commits::onHardState);
  }

  private void serveReads(Ready.ReadState state) {
    List<CompletableFuture<Void>> readers = new ArrayList<>();
    for (ConsensusEvent.Read read : reads.completeRound(state.requestId())) {
      if (read.awaitsApply()) {
        readers.add(read.reader());
        if (diskFull.getAsBoolean()) {
          readsOnFullDisk.add(read);
        }
      } else {
        read.reader().complete(null);
      }
    }
    if (!readers.isEmpty()) {
      applier.accept(new ApplierEvent.Serve(state.index(), readers));
    }
  }

  private void onProposalResult(List<ConsensusEvent.Propose> submitted, ProposalResult result) {
    switch (result) {
      case ProposalResult.Accepted accepted -> inFlight.add(submitted, accepted.term());
      case ProposalResult.Forwarded forwarded -> inFlight.add(submitted, forwarded.term());
      case ProposalResult.Refused(ProposalResult.Reason reason) ->
          proposals.onRefused(submitted, reason, this::failRefusedProposal);
    }
  }

  private void failRefusedProposal(ConsensusEvent.Propose request, ProposalResult.Reason why) {
    pending.requests().fail(request.requestId(), toWireError(why));
  }

  private static WireError toWireError(ProposalResult.Reason reason) {
    return switch (reason) {
      case NO_LEADER -> WireError.NO_LEADER;
      case TRANSFERRING -> WireError.LEADER_CHANGED;
      case FULL -> WireError.TOO_MANY_REQUESTS;
      case TOO_MANY_LEARNERS -> WireError.TOO_MANY_LEARNERS;
      case INVALID_CONF_CHANGE -> WireError.MEMBER_NOT_FOUND;
      case NOT_READY, PENDING_CONF_CHANGE, PENDING_TIMING_CHANGE, STALE_TIMING_EPOCH, MIXED_BATCH ->
          WireError.UNHEALTHY;
    };
  }

  /// Proposes the lost requests of earlier terms again, once the first entry of `term` is applied.
  /// A request from an earlier term that is not applied by then can never commit.
  void retryLostProposals(long term) {
    List<ConsensusEvent.Propose> lost = inFlight.removeLostBeforeTerm(term);
    if (!lost.isEmpty()) {
      LOG.debug("proposing requests again that were lost in a leader change");
      proposals.addFirst(lost);
    }
  }

  /// Fails the requests in flight after a snapshot was installed, because it is unknown whether the
  /// snapshot includes them.
  void failInFlightAfterSnapshot() {
    List<ConsensusEvent.Propose> unknown = inFlight.removeAll();
    if (!unknown.isEmpty()) {
      LOG.debug("abandoned requests whose result may be in the installed snapshot");
      unknown.forEach(request -> pending.requests().fail(request.requestId(), WireError.TIMEOUT));
    }
  }

  /// Fails calls that began before `cutoffNanos`.
  void expire(ConsensusView view, long cutoffNanos) {
    pending.requests().expire(cutoffNanos, view::timeoutError);
    pending.changes().expire(cutoffNanos, view::timeoutError);
    inFlight.removeCompleted();
    commits.expire(cutoffNanos);
    while (!readsOnFullDisk.isEmpty()
        && readsOnFullDisk.getFirst().startNanos() - cutoffNanos <= 0) {
      readsOnFullDisk
          .removeFirst()
          .reader()
          .completeExceptionally(new RequestFailed(WireError.TIMEOUT));
    }
    reads.fail(read -> read.startNanos() - cutoffNanos <= 0, WireError.TIMEOUT);
  }

  /// Fails all pending writes and reads after this member was removed. Pending membership changes
  /// are not failed, because one of them may be the request that removed this member.
  void failPendingAfterRemoval(long nowNanos) {
    pending.requests().expire(nowNanos, _ -> WireError.STOPPED);
    reads.fail(_ -> true, WireError.STOPPED);
  }

  void countSlowReads(long nowNanos, long slowNanos) {
    reads.countSlowRounds(nowNanos, slowNanos);
  }
}
