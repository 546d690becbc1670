package io.coxswain.server.statemachine.apply;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coxswain.api.backup.ReplayStart;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.EmptyResponse;
import io.coxswain.api.raftpb.TimingChange;
import io.coxswain.api.standby.Epoch;
import io.coxswain.api.standby.LogPosition;
import io.coxswain.api.standby.Promotion;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.server.base.version.ClusterLevel;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import io.coxswain.server.statemachine.auth.AccessRules;
import io.coxswain.server.statemachine.txn.TxnResponseBudget;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Tracks the cluster's role, and ensures that only the primary's entries change the data of a
/// standby (decision 064). The state is stored in the `META` family under `standby`.
/// `standby.proto` documents the precondition of each change.
public final class StandbyGate implements Executor {
  private static final byte[] KEY = "standby".getBytes(US_ASCII);

  private final KeyCommands keys;
  private final Executor commands;
  private final Executor ownRequests;
  private final Executor primaryRequests;
  private StandbyState state;

  /// @param commands applies a command after it has been authorized
  StandbyGate(StandbyState state, KeyCommands keys, AccessRules rules, Executor commands) {
    this.state = state;
    this.keys = keys;
    this.commands = commands;
    this.ownRequests = new AuthGate(rules, commands);
    this.primaryRequests =
        ForeignRequests.withAlarmGates(
            () -> this.state.getPrimary().getAlarmsList(),
            new AuthGate(rules, this::applyPrimaryCommand));
  }

  public static StandbyState load(StateStore.View view) throws IOException {
    byte[] stored = view.get(Family.META, KEY);
    return stored == null ? StandbyState.getDefaultInstance() : StandbyState.parseFrom(stored);
  }

  static void put(StateStore.Batch batch, StandbyState state) {
    batch.put(Family.META, KEY, state.toByteArray());
  }

  /// Marks a newly restored store as a standby of the cluster that the snapshot came from.
  public static void markStandby(StateStore.Batch batch, ReplayStart start) {
    put(
        batch,
        standbyStateAt(
                LogPosition.newBuilder()
                    .setIncarnation(start.getIncarnation())
                    .setIndex(start.getIndex())
                    .addAllAlarms(start.getAlarmsList())
                    .setTimingEpoch(start.getTiming().getEpoch())
                    .setElectionNanos(start.getTiming().getElectionNanos()))
            .build());
  }

  private static StandbyState.Builder standbyStateAt(LogPosition.Builder primary) {
    return StandbyState.newBuilder().setRole(Role.STANDBY).setPrimary(primary);
  }

  Role role() {
    return state.getRole();
  }

  /// A standby's position in its primary's log.
  Optional<LogPosition> primaryPosition() {
    return role() == Role.STANDBY ? Optional.of(state.getPrimary()) : Optional.empty();
  }

  @Override
  public Result execute(Command command, ApplyGroup group) {
    boolean allowed =
        role() == Role.PRIMARY
            || command instanceof Command.Standby
            || !ForeignRequests.changesData(command);
    return allowed
        ? ownRequests.execute(command, group)
        : new Result.Refused(WireError.NOT_CAPABLE);
  }

  /// @param localPosition the position of this command's entry in the local cluster's log
  Result apply(
      Command.Standby command, LogPosition localPosition, ClusterLevel features, ApplyGroup group) {
    StandbyChange change = command.request();
    if (!change.hasExpected() || change.getExpected().equals(epochOf(state, features))) {
      applyChange(command, localPosition, group);
    }
    long revision = keys.revision(group);
    return new Result.Done(status(state, revision, features), revision);
  }

  private void applyChange(Command.Standby command, LogPosition localPosition, ApplyGroup group) {
    StandbyChange change = command.request();
    switch (change.getChangeCase()) {
      case REPLAY -> replay(change.getReplay(), command.entries(), group);
      case DEMOTE -> demote(change.getDemote(), localPosition);
      case PROMOTE -> promote(localPosition, group);
      case FORCE -> forcePromote(change.getForce(), localPosition, group);
      case ATTACH -> attachToPrimary(change.getAttach());
      case FENCE -> fence(change.getFence(), localPosition);
      case FENCED -> acknowledgeFence(change.getFenced());
      case DIVERGE -> markDiverged(change.getDiverge());
      case CHANGE_NOT_SET -> {}
    }
    put(group.batch(), state);
  }

  public static StandbyStatus status(StandbyState state, long revision, ClusterLevel features) {
    return StandbyStatus.newBuilder()
        .setState(state)
        .setRevision(revision)
        .setIncarnation(features.incarnation())
        .addAllEarlierIncarnations(features.earlier())
        .setEpoch(epochOf(state, features))
        .build();
  }

  private static Epoch epochOf(StandbyState state, ClusterLevel features) {
    return Epoch.newBuilder()
        .setIncarnation(features.incarnation())
        .setPromotionIndex(
            state.getRole() == Role.FENCED
                ? state.getFence().getTargetEpoch()
                : state.getPromotion().getStart().getIndex())
        .build();
  }

  private void demote(StandbyChange.Demote demote, LogPosition localPosition) {
    if (role() == Role.PRIMARY && demote.getSuccessor() != localPosition.getIncarnation()) {
      // Keep the record of the last promotion. The next primary may still need it to attach to this
      // cluster.
      state =
          standbyStateAt(LogPosition.newBuilder().setIncarnation(demote.getSuccessor()))
              .setDemotedIndex(localPosition.getIndex())
              .setPromotion(state.getPromotion().toBuilder().setMustFence(false))
              .build();
    }
  }

  private void promote(LogPosition localPosition, ApplyGroup group) {
    if (role() == Role.STANDBY && state.getSuccessor() == localPosition.getIncarnation()) {
      state =
          StandbyState.newBuilder().setPromotion(newPromotionRecord(localPosition, group)).build();
    }
  }

  private void forcePromote(
      StandbyChange.Force force, LogPosition localPosition, ApplyGroup group) {
    if (role() == Role.STANDBY || (role() == Role.FENCED && !force.getUnlessFenced())) {
      state =
          StandbyState.newBuilder()
              .setPromotion(
                  newPromotionRecord(localPosition, group).setForced(true).setMustFence(true))
              .build();
      keys.skipRevisions(force.getBumpRevision(), group);
    }
  }

  private Promotion.Builder newPromotionRecord(LogPosition localPosition, ApplyGroup group) {
    return Promotion.newBuilder()
        .setPredecessor(
            role() == Role.FENCED
                ? LogPosition.newBuilder()
                    .setIncarnation(state.getSuccessor())
                    .setIndex(state.getFence().getSuccessorEpoch())
                    .build()
                : state.getPrimary())
        .setRevision(keys.revision(group))
        .setStart(localPosition);
  }

  private void attachToPrimary(StandbyChange.Attach attach) {
    if (role() == Role.STANDBY
        && state.getPrimary().getIndex() == 0
        && attach.getDemotedIndex() == state.getDemotedIndex()
        && attach.getStart().getIncarnation() == state.getPrimary().getIncarnation()) {
      state = state.toBuilder().setPrimary(attach.getStart()).build();
    }
  }

  private void fence(StandbyChange.Fence fence, LogPosition localPosition) {
    boolean outdated =
        fence.hasCause()
            && (role() == Role.FENCED
                || fence.getCause().getTargetEpoch() != state.getPromotion().getStart().getIndex());
    if (fence.getTarget() == localPosition.getIncarnation() && !outdated) {
      StandbyState.Builder fenced =
          StandbyState.newBuilder().setRole(Role.FENCED).setSuccessor(fence.getSuccessor());
      state = (fence.hasCause() ? fenced.setFence(fence.getCause()) : fenced).build();
    }
  }

  private void markDiverged(StandbyChange.Diverge diverge) {
    if (role() == Role.STANDBY && diverge.getPrimary() == state.getPrimary().getIncarnation()) {
      state = state.toBuilder().setDiverged(true).build();
    }
  }

  private void acknowledgeFence(StandbyChange.Fenced fenced) {
    Promotion promotion = state.getPromotion();
    if (promotion.getMustFence() && promotion.getStart().getIndex() == fenced.getStartIndex()) {
      state = state.toBuilder().setPromotion(promotion.toBuilder().setMustFence(false)).build();
    }
  }

  private void replay(StandbyChange.Replay replay, List<PrimaryEntry> entries, ApplyGroup group) {
    long index = state.getPrimary().getIndex();
    if (role() != Role.STANDBY
        || state.getDiverged()
        || index == 0
        || replay.getIncarnation() != state.getPrimary().getIncarnation()
        || replay.getFirstIndex() != index + 1) {
      return;
    }
    for (PrimaryEntry entry : entries) {
      // Stop replaying once the primary's demotion has been replayed, because the primary rejected
      // all later writes.
      if (state.getSuccessor() != 0) {
        break;
      }
      switch (entry) {
        case PrimaryEntry.Empty _ -> {}
        case PrimaryEntry.Retiming(TimingChange change) -> applyTimingChange(change);
        case PrimaryEntry.Change(Request request) -> {
          group.begin(request.caller(), TxnResponseBudget.NONE);
          // A request that is rejected here was rejected on the primary too.
          var _ = primaryRequests.execute(request.command(), group);
        }
      }
      index++;
    }
    setPrimaryPosition(state.getPrimary().toBuilder().setIndex(index));
  }

  private void applyTimingChange(TimingChange change) {
    if (change.getExpectedEpoch() == state.getPrimary().getTimingEpoch()) {
      setPrimaryPosition(
          state.getPrimary().toBuilder()
              .setTimingEpoch(change.getExpectedEpoch() + 1)
              .setElectionNanos(change.getElectionNanos()));
    }
  }

  /// Applies a command from the primary's log. Alarm and role changes update only the recorded
  /// state of the primary, not this cluster's own alarms and role.
  private Result applyPrimaryCommand(Command command, ApplyGroup group) {
    LogPosition primary = state.getPrimary();
    switch (command) {
      case Command.Alarm(var request) ->
          setPrimaryPosition(
              primary.toBuilder()
                  .clearAlarms()
                  .addAllAlarms(ForeignRequests.alarmsAfter(primary.getAlarmsList(), request)));
      case Command.Standby(var change, _) ->
          state = state.toBuilder().setSuccessor(successorIncarnation(change, primary)).build();
      default -> {
        return commands.execute(command, group);
      }
    }
    return new Result.Done(EmptyResponse.getDefaultInstance(), keys.revision(group));
  }

  /// If the change demotes or fences the primary, returns the incarnation ID of the cluster that
  /// replaces it. Otherwise returns 0. The replicator leaves out the changes that the primary
  /// ignored (decision 095).
  private static long successorIncarnation(StandbyChange change, LogPosition primary) {
    if (change.hasDemote() && change.getDemote().getSuccessor() != primary.getIncarnation()) {
      return change.getDemote().getSuccessor();
    }
    return change.getFence().getTarget() == primary.getIncarnation()
        ? change.getFence().getSuccessor()
        : 0;
  }

  private void setPrimaryPosition(LogPosition.Builder primary) {
    state = state.toBuilder().setPrimary(primary).build();
  }
}
