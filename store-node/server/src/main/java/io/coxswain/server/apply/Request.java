package io.coxswain.server.apply;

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
import io.coxswain.server.contract.Caller;
import io.coxswain.server.contract.RequestKind;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// A command and who waits for its result.
///
/// @param proposer member whose client waits; 0 = nobody
/// @param requestId the proposer's name for the call
/// @param caller whose permissions count
record Request(long proposer, long requestId, Caller caller, Command command) {
  /// gRPC takes a hundred messages in each other, and an entry wraps them once more. Whatever is in the log must be read.
  private static final int DEPTH_MAX = 1000;

  private static final Set<RequestKind> AUTH_CHANGES =
      EnumSet.range(RequestKind.AUTH_ENABLE, RequestKind.AUTH_ROLE_REVOKE_PERMISSION);

  /// Reads an entry's bytes. The messages share them: nobody may write to them again.
  ///
  /// @param index where the entry stands, for the message of the fault
  /// @throws StoreFault if this version does not know what they say
  static Request decode(Bytes bytes, long index) {
    return of(parse(bytes, index), index);
  }

  static Request of(InternalRaftRequest message, long index) {
    return new Request(
        proposerOf(message), requestIdOf(message), callerOf(message), commandOf(message, index));
  }

  /// Empty: the change holds none.
  static Optional<Request> of(ImportedChange change, long index) {
    return Optional.of(change.getRequest())
        .filter(bytes -> !bytes.isEmpty())
        .map(bytes -> decode(Bytes.wrap(bytes.toByteArray()), index));
  }

  /// The change without the fields of its request that this version does not know.
  static ImportedChange withoutUnknownFields(ImportedChange change) {
    InternalRaftRequest message =
        parse(Bytes.wrap(change.getRequest().toByteArray()), change.getIndex());
    return UnknownFields.areIn(message)
        ? change.toBuilder().setRequest(UnknownFields.drop(message).toByteString()).build()
        : change;
  }

  /// Who waits for an entry whose command lies elsewhere.
  static Request.Origin originOf(Bytes header, long index) {
    InternalRaftRequest message = parse(header, index);
    return new Origin(proposerOf(message), requestIdOf(message));
  }

  /// Who waits for a result.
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

  /// Requests without a header carry their id outside of it.
  private static long requestIdOf(InternalRaftRequest message) {
    return message.hasHeader() ? message.getHeader().getID() : message.getID();
  }

  private static Caller callerOf(InternalRaftRequest message) {
    RequestHeader header = message.getHeader();
    if (header.getCoxswainOwn()) {
      return Caller.MEMBER;
    }
    return header.getAuthRevision() == 0
        ? Caller.NOBODY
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
