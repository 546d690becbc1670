package io.coxswain.server.statemachine.contract;

import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import java.util.concurrent.CompletableFuture;

/// Proposes writes to the Raft log and returns their results.
public interface Proposals {

  /// Proposes a request, and completes when this member has applied it.
  ///
  /// The future may complete on the applier lane, so its callbacks must not block. It fails with
  /// [RequestFailed] if the state machine rejects the request (compacted, lease not found, no space
  /// and so on). It also fails if no leader accepts the request in time, leadership is lost or the
  /// member stops; the request may then still take effect.
  ///
  /// @param caller the caller to authorize when the request is applied
  /// @param kind the field of `InternalRaftRequest` that carries the request
  /// @param request the etcd request, already validated
  CompletableFuture<Applied> propose(Caller caller, RequestKind kind, MessageLite request);

  /// Proposes a write that can be withdrawn until it reaches Raft. A withdrawn write fails with
  /// `CANCELED`.
  default CompletableFuture<Applied> propose(
      Caller caller, RequestKind kind, MessageLite request, WriteClaim claim) {
    return claim.tryClaim()
        ? propose(caller, kind, request)
        : CompletableFuture.failedFuture(new RequestFailed(WireError.CANCELED));
  }

  /// Proposes an internal request of this member, which needs no authorization.
  default CompletableFuture<Applied> propose(RequestKind kind, MessageLite request) {
    return propose(Caller.MEMBER, kind, request);
  }

  /// The result of an applied request.
  ///
  /// @param revision the store's revision after this request
  /// @param raftTerm the term of the request's log entry
  /// @param response the etcd response without its header
  record Applied(long revision, long raftTerm, MessageLite response) {}
}
