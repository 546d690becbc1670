package io.coxswain.server.statemachine.apply;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.UnknownFieldSet;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.ImportResponse;
import io.coxswain.api.migration.ImportState;
import io.coxswain.api.migration.ImportedChange;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.statemachine.lease.LeaseStore;
import io.coxswain.server.statemachine.txn.TxnResponseBudget;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/// During an import from etcd, applies the imported changes and rejects all other changes to the
/// data. The import state is stored in the `META` family under `import` (decision 030).
public final class ImportGate implements Executor {
  private static final byte[] KEY = "import".getBytes(US_ASCII);

  private final Executor next;
  private final Executor importExecutor;
  private final LeaseStore leases;
  private final KeyCommands keys;
  private ImportState state;

  ImportGate(ImportState state, LeaseStore leases, KeyCommands keys, Executor next) {
    this.state = state;
    this.leases = leases;
    this.keys = keys;
    this.next = next;
    this.importExecutor = ForeignRequests.withAlarmGates(() -> this.state.getAlarmsList(), next);
  }

  static ImportState load(StateStore.View view) throws IOException {
    byte[] stored = view.get(Family.META, KEY);
    return stored == null ? ImportState.getDefaultInstance() : ImportState.parseFrom(stored);
  }

  /// Marks a newly restored store as following etcd, so that it rejects client writes.
  ///
  /// @param index the index in etcd's Raft log at which the snapshot was taken
  public static void markFollowing(StateStore.Batch batch, long index) {
    batch.put(
        Family.META,
        KEY,
        ImportState.newBuilder()
            .setPhase(ImportState.Phase.FOLLOWING)
            .setSequence(1)
            .setIndex(index)
            .build()
            .toByteArray());
  }

  /// Validates a request and truncates it to the changes that can share one entry. See
  /// [ForeignRequests#mayDeleteMany].
  ///
  /// @throws IllegalArgumentException if the request contains a change that cannot be applied
  public static ImportRequest validateAndTruncate(ImportRequest request) {
    ImportRequest.Builder admitted =
        request.toBuilder().clearChanges().setUnknownFields(UnknownFieldSet.getDefaultInstance());
    if (request.getChangesCount() > 0 && (request.getOpen() || request.getEndedLeasesCount() > 0)) {
      throw new IllegalArgumentException("imported changes need a separate request");
    }
    for (ImportedChange change : request.getChangesList()) {
      Optional<Command> command = decode(change);
      command.ifPresent(found -> validate(found, change.getIndex()));
      boolean alone = command.filter(ForeignRequests::mayDeleteMany).isPresent();
      if (!alone || admitted.getChangesCount() == 0) {
        admitted.addChanges(Request.withoutUnknownFields(change));
      }
      if (alone) {
        break;
      }
    }
    return admitted.build();
  }

  private static Optional<Command> decode(ImportedChange change) {
    try {
      return Request.of(change, change.getIndex()).map(Request::command);
    } catch (StoreFault unknown) {
      throw new IllegalArgumentException(
          "etcd entry %d has an unknown type".formatted(change.getIndex()), unknown);
    }
  }

  private static void validate(Command command, long index) {
    switch (command.kind()) {
      case CLUSTER_VERSION_SET,
          FEATURE_LEVEL,
          TENANT,
          CLUSTER_MEMBER_ATTR_SET,
          IMPORT,
          STANDBY,
          COORDINATION ->
          throw new IllegalArgumentException(command.kind() + " can't be imported");
      default -> ForeignRequests.validate(command, "etcd entry " + index);
    }
  }

  boolean isFollowing() {
    return state.getPhase() == ImportState.Phase.FOLLOWING;
  }

  @Override
  public Result execute(Command command, ApplyGroup group) {
    return isFollowing() && ForeignRequests.changesData(command)
        ? new Result.Refused(WireError.NOT_CAPABLE)
        : next.execute(command, group);
  }

  Result apply(Command.Import command, ApplyGroup group) {
    ImportRequest request = command.request();
    if (isFollowing() && request.getSequence() == state.getSequence()) {
      command.changes().forEach(change -> apply(change, group));
      request.getEndedLeasesList().stream()
          .filter(id -> leases.exists(id) && leases.keysOf(id).isEmpty())
          .forEach(id -> leases.revoke(group.batch(), id));
      state =
          state.toBuilder()
              .setSequence(state.getSequence() + 1)
              .setIndex(
                  request.getChangesList().stream()
                      .mapToLong(ImportedChange::getIndex)
                      .reduce(state.getIndex(), Math::max))
              .setPhase(request.getOpen() ? ImportState.Phase.OPEN : state.getPhase())
              .build();
      group.batch().put(Family.META, KEY, state.toByteArray());
    }
    long revision = keys.revision(group);
    return new Result.Done(
        ImportResponse.newBuilder().setState(state).setRevision(revision).build(), revision);
  }

  private void apply(Request change, ApplyGroup group) {
    if (change.command() instanceof Command.Alarm(AlarmRequest request)) {
      Set<AlarmMember> alarms = ForeignRequests.alarmsAfter(state.getAlarmsList(), request);
      state = state.toBuilder().clearAlarms().addAllAlarms(alarms).build();
    } else {
      group.begin(change.caller(), TxnResponseBudget.NONE);
      // The result is ignored: if the change is rejected here, etcd rejected it too.
      var _ = importExecutor.execute(change.command(), group);
    }
  }
}
