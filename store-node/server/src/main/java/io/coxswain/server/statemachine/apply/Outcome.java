package io.coxswain.server.statemachine.apply;

import io.coxswain.api.error.WireError;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.membership.MemberList;

/// The result of one applied entry. `proposer` and `requestId` identify the waiting call, which
/// exists only on the proposing member.
public sealed interface Outcome {

  /// The outcome of an empty entry, such as a new leader's. No client waits for it.
  record EmptyEntryApplied() implements Outcome {}

  /// The request was applied.
  record RequestApplied(long proposer, long requestId, Proposals.Applied result)
      implements Outcome {}

  /// Every member rejected the request, and the state is unchanged.
  record Refused(long proposer, long requestId, WireError error) implements Outcome {}

  /// The request was applied, but its response exceeded the size limit.
  record ResponseOverLimit(long proposer, long requestId) implements Outcome {}

  /// A membership change was applied (it may have had no effect).
  record MembersChanged(long proposer, long requestId, MemberList after) implements Outcome {}
}
