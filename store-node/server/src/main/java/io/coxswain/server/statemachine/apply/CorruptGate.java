package io.coxswain.server.statemachine.apply;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmType;
import java.util.function.Predicate;

/// Rejects key and lease commands while a CORRUPT alarm is active. The members are known to have
/// diverged, and further writes would obscure the cause. Alarm and membership requests still work.
///
/// Source: etcd `server/etcdserver/apply/corrupt.go`.
record CorruptGate(Predicate<AlarmType> raised, Executor next) implements Executor {
  @Override
  public Result execute(Command command, ApplyGroup group) {
    boolean refused =
        raised.test(AlarmType.CORRUPT)
            && switch (command) {
              case Command.Put _,
                  Command.DeleteRange _,
                  Command.Txn _,
                  Command.Compact _,
                  Command.GrantLease _,
                  Command.RevokeLease _ ->
                  true;
              case Command.Import(var request, var changes) ->
                  request.getOpen() || !changes.isEmpty();
              case Command.Standby(var request, _) -> request.hasReplay();
              case Command.CheckpointLeases _,
                  Command.Alarm _,
                  Command.SetClusterVersion _,
                  Command.RaiseFeatureLevel _,
                  Command.UpdateCoordination _,
                  Command.ChangeTenants _,
                  Command.PublishMember _,
                  Command.ChangeAuth _ ->
                  false;
            };
    return refused ? new Result.Refused(WireError.CORRUPT) : next.execute(command, group);
  }
}
