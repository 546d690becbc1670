package io.coxswain.server.statemachine.apply;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.RequestHeader;
import io.coxswain.raft.Bytes;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Serializes a header and one request field as an `InternalRaftRequest`, directly into the byte
/// array of the log entry and without building the outer message.
public final class RequestEncoder {

  private RequestEncoder() {}

  /// Encodes only the header, which identifies the proposer of a payload that is not a command.
  public static Bytes encodeOrigin(long requestId, long memberId) {
    return Bytes.wrap(
        InternalRaftRequest.newBuilder()
            .setHeader(header(requestId, memberId, Caller.MEMBER))
            .build()
            .toByteArray());
  }

  private static RequestHeader header(long requestId, long memberId, Caller caller) {
    RequestHeader.Builder header =
        RequestHeader.newBuilder().setID(requestId).setCoxswainMemberId(memberId);
    return caller.isMember()
        ? header.setCoxswainOwn(true).build()
        : header.setUsername(caller.user()).setAuthRevision(caller.authRevision()).build();
  }

  /// Encodes a request without its unknown fields.
  ///
  /// @param level a feature level that every member supports
  /// @param caller the caller to authorize when the entry is applied
  /// @throws RequestFailed `NOT_CAPABLE` if the kind needs a higher level
  public static Bytes encode(
      FeatureLevel level,
      long requestId,
      long memberId,
      Caller caller,
      RequestKind kind,
      MessageLite received) {
    if (level.isBelow(kind.requiredLevel())) {
      throw new RequestFailed(WireError.NOT_CAPABLE);
    }
    Message request = UnknownFields.removeFrom((Message) received);
    RequestHeader header = header(requestId, memberId, caller);
    byte[] bytes =
        new byte
            [CodedOutputStream.computeMessageSize(InternalRaftRequest.HEADER_FIELD_NUMBER, header)
                + CodedOutputStream.computeMessageSize(kind.fieldNumber(), request)];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    try {
      out.writeMessage(InternalRaftRequest.HEADER_FIELD_NUMBER, header);
      out.writeMessage(kind.fieldNumber(), request);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    out.checkNoSpaceLeft();
    return Bytes.wrap(bytes);
  }
}
