package io.coxswain.server.statemachine.apply;

import io.coxswain.server.statemachine.txn.TxnResponseBudget;

/// The clients that wait for this member to apply their requests.
///
/// @param waiting identifies the requests that a client waits for
/// @param responseBytesMax the size limit of one response
public record WaitingClients(AwaitedRequests waiting, long responseBytesMax) {
  /// Treats every request as awaited, and does not limit the response size.
  public static final WaitingClients ALL = new WaitingClients((_, _) -> true, Long.MAX_VALUE);

  /// The pending requests of this member's clients, identified by proposing member and request ID.
  @FunctionalInterface
  public interface AwaitedRequests {
    /// Whether a client of this member waits for the request.
    boolean isWaiting(long proposer, long requestId);

    /// Reports that a potentially slow request is being applied. Its client then waits for the
    /// result instead of timing out.
    default void markLongRunning(long proposer, long requestId) {}
  }

  TxnResponseBudget responseBudgetFor(Request request) {
    return waiting.isWaiting(request.proposer(), request.requestId())
        ? TxnResponseBudget.of(responseBytesMax)
        : TxnResponseBudget.NONE;
  }
}
