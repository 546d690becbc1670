package io.coxswain.server.statemachine.apply;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.RequestHeader;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.ImportedChange;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.raft.Bytes;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// A command, with the identity of the call that waits for its result.
///
/// @param proposer the ID of the member whose client waits; 0 if no client waits
/// @param requestId the ID of the call on the proposing member
/// @param caller the caller to authorize
record Request(long proposer, long requestId, Caller caller, Command command) {
  /// The protobuf recursion limit. The default of 100 is too low, because gRPC accepts requests
  /// with 100 levels of nesting, and the log entry that wraps a request adds another.
  private static final int DEPTH_MAX = 1000;

  private static final Set<RequestKind> AUTH_CHANGES =
      EnumSet.range(RequestKind.AUTH_ENABLE, RequestKind.AUTH_ROLE_REVOKE_PERMISSION);

  /// Decodes an entry. The decoded messages alias `bytes`, which must not be modified afterwards.
  ///
  /// @param index the log index, for the error message
  /// @throws StoreFault if this version cannot decode the entry
  static Request decode(Bytes bytes, long index) {
    return of(parse(bytes, index), index);
  }

  static Request of(InternalRaftRequest message, long index) {
    return new Request(
        proposerOf(message), requestIdOf(message), callerOf(message), commandOf(message, index));
  }

  /// Decodes the request of an imported change. Returns empty if the change has no request.
  static Optional<Request> of(ImportedChange change, long index) {
    return Optional.of(change.getRequest())
        .filter(bytes -> !bytes.isEmpty())
        .map(bytes -> decode(Bytes.wrap(bytes.toByteArray()), index));
  }

  /// Returns the change with the unknown protobuf fields removed from its request.
  static ImportedChange withoutUnknownFields(ImportedChange change) {
    InternalRaftRequest message =
        parse(Bytes.wrap(change.getRequest().toByteArray()), change.getIndex());
    return UnknownFields.existIn(message)
        ? change.toBuilder().setRequest(UnknownFields.removeFrom(message).toByteString()).build()
        : change;
  }

  /// Decodes the origin from a header-only request, such as the context of a timing change.
  static Request.Origin originOf(Bytes header, long index) {
    InternalRaftRequest message = parse(header, index);
    return new Origin(proposerOf(message), requestIdOf(message));
  }

  /// Identifies the call that waits for a result.
  record Origin(long proposer, long requestId) {}

  static InternalRaftRequest parse(Bytes bytes, long index) {
    CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes.unwrap()).newCodedInput();
    input.enableAliasing(true);
    input.setRecursionLimit(DEPTH_MAX);
    try {
      return InternalRaftRequest.parseFrom(input);
    } catch (IOException malformed) {
      throw new StoreFault(
          FaultCode.ENTRY_UNREADABLE,
          "Raft log entry %d cannot be applied".formatted(index),
          "it cannot be decoded as a request (" + malformed.getMessage() + ")",
          "Keep the data directory for analysis, remove this member from the cluster and add a new"
              + " one. If all members fail this way, export the data before this entry; see"
              + " docs/runbooks/apply-failed.md.",
          malformed);
    }
  }

  private static long proposerOf(InternalRaftRequest message) {
    return message.getHeader().getCoxswainMemberId();
  }

  /// Returns the request ID from the header, or from the top-level field if there is no header.
  private static long requestIdOf(InternalRaftRequest message) {
    return message.hasHeader() ? message.getHeader().getID() : message.getID();
  }

  private static Caller callerOf(InternalRaftRequest message) {
    RequestHeader header = message.getHeader();
    if (header.getCoxswainOwn()) {
      return Caller.MEMBER;
    }
    return header.getAuthRevision() == 0
        ? Caller.ANONYMOUS
        : new Caller(header.getUsername(), header.getAuthRevision());
  }

  private static Command commandOf(InternalRaftRequest message, long index) {
    if (message.hasPut()) {
      return new Command.Put(message.getPut());
    } else if (message.hasDeleteRange()) {
      return new Command.DeleteRange(message.getDeleteRange());
    } else if (message.hasTxn()) {
      return new Command.Txn(message.getTxn());
    } else if (message.hasCompaction()) {
      return new Command.Compact(message.getCompaction());
    } else if (message.hasLeaseGrant()) {
      return new Command.GrantLease(message.getLeaseGrant());
    } else if (message.hasLeaseRevoke()) {
      return new Command.RevokeLease(message.getLeaseRevoke());
    } else if (message.hasLeaseCheckpoint()) {
      return new Command.CheckpointLeases(message.getLeaseCheckpoint());
    } else if (message.hasAlarm()) {
      return new Command.Alarm(message.getAlarm());
    } else if (message.hasClusterVersionSet()) {
      return new Command.SetClusterVersion(message.getClusterVersionSet());
    } else if (message.hasClusterMemberAttrSet()) {
      return new Command.PublishMember(message.getClusterMemberAttrSet());
    } else if (message.hasCoxswainFeatureLevel()) {
      return new Command.RaiseFeatureLevel(message.getCoxswainFeatureLevel());
    } else if (message.hasCoxswainTenant()) {
      return new Command.ChangeTenants(message.getCoxswainTenant());
    } else if (message.hasCoxswainCoordination()) {
      return new Command.UpdateCoordination(message.getCoxswainCoordination());
    } else if (message.hasCoxswainStandby()) {
      StandbyChange change = message.getCoxswainStandby();
      return new Command.Standby(
          change,
          change.getReplay().getEntriesList().stream()
              .map(entry -> PrimaryEntry.decode(entry, index))
              .toList());
    } else if (message.hasCoxswainImport()) {
      ImportRequest request = message.getCoxswainImport();
      return new Command.Import(
          request,
          request.getChangesList().stream().flatMap(change -> of(change, index).stream()).toList());
    }
    for (RequestKind kind : AUTH_CHANGES) {
      FieldDescriptor field =
          InternalRaftRequest.getDescriptor().findFieldByNumber(kind.fieldNumber());
      if (message.hasField(field)) {
        return new Command.ChangeAuth(kind, (MessageLite) message.getField(field));
      }
    }
    throw new StoreFault(
        FaultCode.ENTRY_UNKNOWN,
        "Raft log entry %d cannot be applied".formatted(index),
        "this version does not support its request type: fields "
            + message.getAllFields().keySet().stream().map(field -> field.getName()).toList()
            + " and unknown fields "
            + message.getUnknownFields().asMap().keySet(),
        "A member with a newer version proposed it. Upgrade this member to that"
            + " version. Nothing was changed.");
  }
}
