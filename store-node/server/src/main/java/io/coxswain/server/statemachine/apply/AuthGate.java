package io.coxswain.server.statemachine.apply;

import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.statemachine.auth.AccessRules;

/// Rejects commands that the caller has no permission for. The request was also authorized before
/// it was proposed, but against the proposing member's state, which may have been stale.
///
/// Source: etcd `server/etcdserver/apply/auth.go`.
record AuthGate(AccessRules rules, Executor next) implements Executor {
  @Override
  public Result execute(Command command, ApplyGroup group) {
    try {
      rules.authorize(group.caller(), command.request());
    } catch (RequestFailed refused) {
      return new Result.Refused(refused.error());
    }
    return next.execute(command, group);
  }
}
