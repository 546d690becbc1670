package io.coxswain.server.statemachine.apply;

import io.coxswain.api.mvcc.Event;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.storage.mvcc.Change;

/// The change of one key, with the user and the kind of request that made it. On a standby, both
/// describe the original request to the primary.
///
/// @param user empty without authentication, and for a member's own requests
public record KeyChange(Event event, String user, Cause cause) {
  /// The kinds of request that change keys.
  public enum Cause {
    PUT,
    TXN,
    DELETE,
    DELETE_RANGE,
    LEASE_REVOKE,
    LEASE_EXPIRY,
    IMPORT
  }

  static KeyChange of(Change change, Caller caller, Command command, boolean imported) {
    return new KeyChange(
        change.toEvent(false), caller.user(), imported ? Cause.IMPORT : cause(command, caller));
  }

  private static Cause cause(Command command, Caller caller) {
    return switch (command) {
      case Command.Put _ -> Cause.PUT;
      case Command.Txn _ -> Cause.TXN;
      case Command.DeleteRange(var request) ->
          request.getRangeEnd().isEmpty() ? Cause.DELETE : Cause.DELETE_RANGE;
      case Command.RevokeLease _ -> caller.isMember() ? Cause.LEASE_EXPIRY : Cause.LEASE_REVOKE;
      default -> throw new IllegalStateException(command.kind() + " must not change a key");
    };
  }
}
