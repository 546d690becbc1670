package io.coxswain.server.statemachine.apply;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import java.util.List;
import java.util.function.Predicate;

/// While a NOSPACE alarm is active, rejects puts, transactions with a put in any branch, and lease
/// grants. Deletes, reads and compactions still work, because users need them to free space.
///
/// The alarm is replicated, so all members reject the same entries. The quota is not checked here,
/// because each member measures its own size. Source: etcd `server/etcdserver/apply/capped.go`.
record NoSpaceGate(Predicate<AlarmType> raised, Executor next) implements Executor {
  @Override
  public Result execute(Command command, ApplyGroup group) {
    boolean refused = raised.test(AlarmType.NOSPACE) && consumesSpace(command);
    return refused ? new Result.Refused(WireError.NO_SPACE) : next.execute(command, group);
  }

  private static boolean consumesSpace(Command command) {
    return switch (command) {
      case Command.Put _, Command.GrantLease _ -> true;
      case Command.Txn(TxnRequest request) -> containsPut(request);
      case Command.Import(_, var changes) ->
          changes.stream().anyMatch(change -> consumesSpace(change.command()));
      case Command.Standby standby ->
          standby.replayedCommands().anyMatch(NoSpaceGate::consumesSpace);
      case Command.DeleteRange _,
          Command.Compact _,
          Command.RevokeLease _,
          Command.CheckpointLeases _,
          Command.Alarm _,
          Command.SetClusterVersion _,
          Command.RaiseFeatureLevel _,
          Command.UpdateCoordination _,
          Command.ChangeTenants _,
          Command.PublishMember _,
          Command.ChangeAuth _ ->
          false;
    };
  }

  private static boolean containsPut(TxnRequest request) {
    return containsPut(request.getSuccessList()) || containsPut(request.getFailureList());
  }

  private static boolean containsPut(List<RequestOp> branch) {
    return branch.stream()
        .anyMatch(operation ->
            operation.hasRequestPut()
                || (operation.hasRequestTxn() && containsPut(operation.getRequestTxn())));
  }
}
