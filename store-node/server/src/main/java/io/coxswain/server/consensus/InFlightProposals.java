package io.coxswain.server.consensus;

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
/// Only then is it safe to propose it again (timing.md, "Requests in flight survive"; Raft thesis
/// 3.6.3).
final class InFlightProposals {
  private record Handed(ConsensusEvent.Propose request, long term) {}

  private final LongPredicate wanted;
  private final ArrayDeque<Handed> handed = new ArrayDeque<>();

  /// @param wanted whether a caller still waits for a request ID
  InFlightProposals(LongPredicate wanted) {
    this.wanted = wanted;
  }

  /// Records requests that the core accepted in `term`.
  void add(List<ConsensusEvent.Propose> requests, long term) {
    dropAnsweredHead();
    requests.forEach(request -> handed.add(new Handed(request, term)));
  }

  /// Removes and returns the pending requests submitted before `term`, in submission order. They
  /// are certainly lost if an entry of `term` has been applied.
  List<ConsensusEvent.Propose> lostBefore(long term) {
    List<ConsensusEvent.Propose> lost = new ArrayList<>();
    while (!handed.isEmpty() && handed.element().term < term) {
      ConsensusEvent.Propose request = handed.remove().request;
      if (wanted.test(request.requestId())) {
        lost.add(request);
      }
    }
    return lost;
  }

  /// Removes and returns all pending requests. Used after installing a snapshot, which may or may
  /// not include them.
  List<ConsensusEvent.Propose> unknown() {
    return lostBefore(Long.MAX_VALUE);
  }

  void forgetAnswered() {
    handed.removeIf(each -> !wanted.test(each.request.requestId()));
  }

  int size() {
    return handed.size();
  }

  private void dropAnsweredHead() {
    while (!handed.isEmpty() && !wanted.test(handed.element().request.requestId())) {
      handed.remove();
    }
  }
}
