package io.coxswain.server.apply;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.tenant.TenantRules;
import io.coxswain.server.version.FeatureLevel;

/// Checks a [StandbyChange] before it is proposed, so that every member can apply it.
public final class StandbyChanges {
  /// As for a restore: 16 digits.
  private static final long BUMP_MAX = 9_999_999_999_999_999L;

  private StandbyChanges() {}

  /// The change to propose. Of a replay, that may be only the first entries.
  ///
  /// @throws IllegalArgumentException with a message for the caller
  public static StandbyChange admit(StandbyChange change) {
    switch (change.getChangeCase()) {
      case REPLAY -> {
        return StandbyChange.newBuilder().setReplay(admit(change.getReplay())).build();
      }
      case DEMOTE ->
          require(change.getDemote().getSuccessor() != 0, "a demotion needs a successor");
      case FENCE -> require(change.getFence().getSuccessor() != 0, "a fence needs a successor");
      case FORCE -> {
        long bump = change.getForce().getBumpRevision();
        require(bump > 0 && bump <= BUMP_MAX, "the revision bump must be from 1 to " + BUMP_MAX);
      }
      case PROMOTE, ATTACH, FENCED -> {}
      case CHANGE_NOT_SET -> require(false, "the change is empty, or needs a newer version");
    }
    return change;
  }

  private static StandbyChange.Replay admit(StandbyChange.Replay replay) {
    StandbyChange.Replay.Builder admitted = replay.toBuilder().clearEntries();
    for (ByteString bytes : replay.getEntriesList()) {
      PrimaryEntry entry = check(bytes, replay.getFirstIndex() + admitted.getEntriesCount());
      boolean alone = mustBeAlone(entry);
      if (!alone || admitted.getEntriesCount() == 0) {
        admitted.addEntries(entry instanceof PrimaryEntry.Empty ? ByteString.EMPTY : bytes);
      }
      if (alone) {
        break;
      }
    }
    return admitted.build();
  }

  /// Returns an empty entry in place of one that concerns only the primary's members.
  private static PrimaryEntry check(ByteString bytes, long index) {
    if (bytes.isEmpty()) {
      return new PrimaryEntry.Empty();
    }
    try {
      InternalRaftRequest message = PrimaryEntry.parse(bytes, index);
      if (UnknownFields.areIn(message)
          || message.getCoxswainFeatureLevel().getLevel() > FeatureLevel.HIGHEST.number()) {
        throw new IllegalArgumentException(tooNew(index));
      }
      PrimaryEntry entry = PrimaryEntry.of(message, index);
      if (entry instanceof PrimaryEntry.Change(Request request)) {
        validate(request.command(), nameOf(index));
        return affectsStandby(request.command()) ? entry : new PrimaryEntry.Empty();
      }
      return entry;
    } catch (StoreFault unknown) {
      throw new IllegalArgumentException(tooNew(index), unknown);
    }
  }

  private static String nameOf(long index) {
    return "entry " + index + " of the primary";
  }

  private static String tooNew(long index) {
    return nameOf(index) + " is not supported by this version; upgrade the standby";
  }

  private static void validate(Command command, String name) {
    ForeignRequests.validate(command, name);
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

  /// A change of tenants writes the batch before it, which must not hold a part of its own entry.
  private static boolean mustBeAlone(PrimaryEntry entry) {
    return entry instanceof PrimaryEntry.Change(Request request)
        && (request.command() instanceof Command.ChangeTenants
            || ForeignRequests.mayDeleteMany(request.command()));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
