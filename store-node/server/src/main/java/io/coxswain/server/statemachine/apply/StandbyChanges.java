package io.coxswain.server.statemachine.apply;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.limits.tenant.TenantRules;
import java.util.Optional;

/// Checks a [StandbyChange] before it is proposed, so that every member can apply it.
public final class StandbyChanges {
  /// The largest revision bump: 16 digits, the same limit as for a restore.
  private static final long BUMP_MAX = 9_999_999_999_999_999L;

  private StandbyChanges() {}

  /// Removes the parts of a change that need a higher feature level. Returns empty if none is left.
  public static Optional<StandbyChange> restrictToLevel(FeatureLevel level, StandbyChange change) {
    if (!level.isBelow(FeatureLevel.FOUR)) {
      return Optional.of(change);
    }
    StandbyChange.Builder restricted = change.toBuilder().clearExpected();
    if (!level.isBelow(FeatureLevel.THREE)) {
      return Optional.of(restricted.build());
    }
    if (change.hasFence()) {
      restricted.getFenceBuilder().clearCause();
    } else if (change.hasForce()) {
      restricted.getForceBuilder().clearUnlessFenced();
    }
    return change.hasDiverge() ? Optional.empty() : Optional.of(restricted.build());
  }

  /// Validates a change and returns the change to propose. A replay may be truncated to its first
  /// entries.
  ///
  /// @throws IllegalArgumentException with a message for the caller
  public static StandbyChange prepareForProposal(StandbyChange change) {
    switch (change.getChangeCase()) {
      case REPLAY -> {
        return change.toBuilder().setReplay(prepareForProposal(change.getReplay())).build();
      }
      case DEMOTE ->
          require(change.getDemote().getSuccessor() != 0, "a demotion needs a successor");
      case FENCE -> require(change.getFence().getSuccessor() != 0, "a fence needs a successor");
      case FORCE -> {
        long bump = change.getForce().getBumpRevision();
        require(bump > 0 && bump <= BUMP_MAX, "the revision bump must be from 1 to " + BUMP_MAX);
      }
      case PROMOTE, ATTACH, FENCED, DIVERGE -> {}
      case CHANGE_NOT_SET -> require(false, "the change is empty, or needs a newer version");
    }
    return change;
  }

  private static StandbyChange.Replay prepareForProposal(StandbyChange.Replay replay) {
    StandbyChange.Replay.Builder admitted = replay.toBuilder().clearEntries();
    for (ByteString bytes : replay.getEntriesList()) {
      PrimaryEntry entry =
          decodeAndValidate(bytes, replay.getFirstIndex() + admitted.getEntriesCount());
      boolean alone = needsOwnEntry(entry);
      if (!alone || admitted.getEntriesCount() == 0) {
        admitted.addEntries(entry instanceof PrimaryEntry.Empty ? ByteString.EMPTY : bytes);
      }
      if (alone) {
        break;
      }
    }
    return admitted.build();
  }

  /// Decodes and validates an entry. Returns an empty entry if it affects only the primary.
  private static PrimaryEntry decodeAndValidate(ByteString bytes, long index) {
    if (bytes.isEmpty()) {
      return new PrimaryEntry.Empty();
    }
    try {
      InternalRaftRequest message = PrimaryEntry.parse(bytes, index);
      if (UnknownFields.existIn(message)
          || message.getCoxswainFeatureLevel().getLevel() > FeatureLevel.HIGHEST.number()) {
        throw new IllegalArgumentException(tooNewMessage(index));
      }
      PrimaryEntry entry = PrimaryEntry.of(message, index);
      if (entry instanceof PrimaryEntry.Change(Request request)) {
        validate(request.command(), describeEntry(index));
        return affectsStandby(request.command()) ? entry : new PrimaryEntry.Empty();
      }
      return entry;
    } catch (StoreFault unknown) {
      throw new IllegalArgumentException(tooNewMessage(index), unknown);
    }
  }

  private static String describeEntry(long index) {
    return "entry " + index + " of the primary";
  }

  private static String tooNewMessage(long index) {
    return describeEntry(index) + " is not supported by this version; upgrade the standby";
  }

  private static void validate(Command command, String name) {
    ForeignRequests.validate(command, name);
    if (command instanceof Command.Standby(var change, _) && affectsStandby(command)) {
      require(
          !change.hasExpected(),
          name
              + " is a demotion or fence that the primary may have ignored; upgrade the"
              + " replicator");
    }
    if (command instanceof Command.ChangeTenants(var change) && change.hasPut()) {
      require(
          TenantRules.validate(change.getPut()).equals(change.getPut()),
          name + " has an invalid tenant");
    }
  }

  private static boolean affectsStandby(Command command) {
    return command instanceof Command.Standby(var change, _)
        ? change.hasDemote() || change.hasFence()
        : command instanceof Command.Alarm || ForeignRequests.changesData(command);
  }

  /// Whether an entry of the primary needs a Raft entry of its own on the standby. A tenant change
  /// needs one, because all pending changes are written to the store before it is applied, and that
  /// write must not contain half of a Raft entry. For deletions, see
  /// [ForeignRequests#mayDeleteMany].
  private static boolean needsOwnEntry(PrimaryEntry entry) {
    return entry instanceof PrimaryEntry.Change(Request request)
        && (request.command() instanceof Command.ChangeTenants
            || ForeignRequests.mayDeleteMany(request.command()));
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
