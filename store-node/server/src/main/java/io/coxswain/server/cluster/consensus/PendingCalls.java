package io.coxswain.server.cluster.consensus;

import io.coxswain.api.error.WireError;
import io.coxswain.server.statemachine.apply.Outcome;
import io.coxswain.server.statemachine.apply.WaitingClients;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.membership.MemberList;

/// The client calls that wait for this member to apply their entry. Thread-safe.
///
/// @param memberId this member's ID. Outcomes of other members' proposals are ignored.
public record PendingCalls(
    long memberId,
    PendingRequests<Proposals.Applied> requests,
    PendingRequests<Membership.Snapshot> changes)
    implements WaitingClients.AwaitedRequests {
  /// The limit on pending requests, far above what a busy member has in flight. Further requests
  /// are rejected.
  private static final int COUNT_MAX = 50_000;

  private static final int CHANGES_MAX = 64;

  /// @param bytesMax the limit on the total size of pending requests
  public static PendingCalls withLimit(long memberId, long bytesMax) {
    return new PendingCalls(
        memberId,
        new PendingRequests<>(COUNT_MAX, bytesMax),
        new PendingRequests<>(CHANGES_MAX, bytesMax));
  }

  @Override
  public boolean isWaiting(long proposer, long requestId) {
    return proposer == memberId && requests.isWaiting(requestId);
  }

  @Override
  public void markLongRunning(long proposer, long requestId) {
    if (proposer == memberId) {
      requests.disableExpiry(requestId);
    }
  }

  /// Completes the call that waits for this outcome, if there is one.
  public void complete(Outcome outcome) {
    switch (outcome) {
      case Outcome.EmptyEntryApplied() -> {}
      case Outcome.RequestApplied(long proposer, long requestId, var response) -> {
        if (proposer == memberId) {
          requests.complete(requestId, response);
        }
      }
      case Outcome.Refused(long proposer, long requestId, var error) -> {
        if (proposer == memberId) {
          requests.fail(requestId, error);
        }
      }
      case Outcome.ResponseOverLimit(long proposer, long requestId) -> {
        if (proposer == memberId) {
          // The response is too large, but the request was applied. Report a timeout, so that the
          // client does not assume that the request was rejected.
          requests.fail(requestId, WireError.TIMEOUT);
        }
      }
      case Outcome.MembersChanged(long proposer, long requestId, MemberList after) -> {
        if (proposer == memberId) {
          changes.complete(requestId, after.toSnapshot());
        }
      }
    }
  }
}
