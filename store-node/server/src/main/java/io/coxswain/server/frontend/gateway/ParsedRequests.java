package io.coxswain.server.frontend.gateway;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.coxswain.server.frontend.gateway.limits.InboundBudget;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Collection;
import java.util.List;

/// Reserves memory for the Java objects of a parsed gRPC request. Empty transaction operations and
/// unknown fields take many times their serialized size on the heap.
final class ParsedRequests implements ServerInterceptor {
  private static final long OBJECT_BYTES = 64;
  private static final long UNKNOWN_FIELD_BYTES = 256;

  /// The memory account of a call's stream.
  interface Account {
    /// Reserves memory until the call ends, or rejects the call and returns false.
    boolean reserveOrReject(long objectBytes);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!(ChunkSink.OPENING.get() instanceof Account account)
        || !call.getMethodDescriptor().getType().clientSendsOneMessage()) {
      return next.startCall(call, headers);
    }
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean rejected;

      @Override
      public void onMessage(Q request) {
        long bytes = estimateObjectBytes(request);
        rejected |= bytes > InboundBudget.SMALL_REQUEST_BYTES && !account.reserveOrReject(bytes);
        if (!rejected) {
          super.onMessage(request);
        }
      }

      @Override
      public void onHalfClose() {
        if (!rejected) {
          super.onHalfClose();
        }
      }
    };
  }

  private static long estimateObjectBytes(Object value) {
    return switch (value) {
      case Message message ->
          OBJECT_BYTES
              + estimateUnknownFieldBytes(message.getUnknownFields())
              + estimateFieldBytes(message);
      case UnknownFieldSet group -> UNKNOWN_FIELD_BYTES + estimateUnknownFieldBytes(group);
      case List<?> repeated -> sumObjectBytes(repeated);
      default -> OBJECT_BYTES;
    };
  }

  /// Estimates the heap overhead of a message's fields. Frequent request types have their own
  /// cases, because protobuf reflection is slow.
  private static long estimateFieldBytes(Message message) {
    return switch (message) {
      case PutRequest _, RangeRequest _, DeleteRangeRequest _, Compare _ -> 0;
      case TxnRequest txn ->
          sumObjectBytes(txn.getCompareList())
              + sumObjectBytes(txn.getSuccessList())
              + sumObjectBytes(txn.getFailureList());
      case RequestOp op when op.hasRequestPut() -> estimateObjectBytes(op.getRequestPut());
      case RequestOp op when op.hasRequestRange() -> estimateObjectBytes(op.getRequestRange());
      default -> sumObjectBytes(message.getAllFields().values());
    };
  }

  private static long estimateUnknownFieldBytes(UnknownFieldSet unknown) {
    if (unknown.isEmpty()) {
      return 0;
    }
    long bytes = 0;
    for (UnknownFieldSet.Field field : unknown.asMap().values()) {
      bytes +=
          UNKNOWN_FIELD_BYTES
              + sumObjectBytes(
                  List.of(
                      field.getVarintList(),
                      field.getFixed32List(),
                      field.getFixed64List(),
                      field.getLengthDelimitedList(),
                      field.getGroupList()));
    }
    return bytes;
  }

  private static long sumObjectBytes(Collection<?> values) {
    long bytes = 0;
    for (Object value : values) {
      bytes += estimateObjectBytes(value);
    }
    return bytes;
  }
}
