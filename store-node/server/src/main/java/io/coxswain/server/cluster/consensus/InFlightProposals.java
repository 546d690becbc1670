package io.coxswain.server.cluster.consensus;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/// Tracks requests that the core has appended or forwarded to the leader, until their callers have
/// a response. Confined to the consensus lane.
///
/// A request can be appended only in the term in which it was submitted, because the leader drops
/// proposals from other terms. Terms in a log never decrease. So once this member has applied an
/// entry of a later term, a request from an earlier term that was not applied can never commit.
/// Only then is it safe to propose it again (Raft thesis 3.6.3).
final class InFlightProposals {
  private record SubmittedProposal(ConsensusEvent.Propose request, long term) {}

  private final LongPredicate isWaiting;
  private final ArrayDeque<SubmittedProposal> submitted = new ArrayDeque<>();

  /// @param isWaiting whether a caller still waits for a request ID
  InFlightProposals(LongPredicate isWaiting) {
    this.isWaiting = isWaiting;
  }

  /// Records requests that the core accepted in `term`.
  void add(List<ConsensusEvent.Propose> requests, long term) {
    dropCompletedHead();
    requests.forEach(request -> submitted.add(new SubmittedProposal(request, term)));
  }

  /// Removes and returns the pending requests submitted before `term`, in submission order. They
  /// are certainly lost if an entry of `term` has been applied.
  List<ConsensusEvent.Propose> removeLostBeforeTerm(long term) {
    List<ConsensusEvent.Propose> lost = new ArrayList<>();
    while (!submitted.isEmpty() && submitted.element().term < term) {
      ConsensusEvent.Propose request = submitted.remove().request;
      if (isWaiting.test(request.requestId())) {
        lost.add(request);
      }
    }
    return lost;
  }

  /// Removes and returns all pending requests. Used after installing a snapshot, which may or may
  /// not include them.
  List<ConsensusEvent.Propose> removeAll() {
    return removeLostBeforeTerm(Long.MAX_VALUE);
  }

  void removeCompleted() {
    submitted.removeIf(each -> !isWaiting.test(each.request.requestId()));
  }

  int size() {
    return submitted.size();
  }

  private void dropCompletedHead() {
    while (!submitted.isEmpty() && !isWaiting.test(submitted.element().request.requestId())) {
      submitted.remove();
    }
  }
}
