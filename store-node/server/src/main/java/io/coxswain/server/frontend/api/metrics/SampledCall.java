package io.coxswain.server.frontend.api.metrics;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.frontend.api.response.ChunkedCall;
import io.coxswain.server.frontend.api.response.ChunkedResponses;
import io.coxswain.server.limits.usage.TrafficSample;
import io.coxswain.server.statemachine.txn.ReadOnlyTxn;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A single-request call that is recorded in the traffic samples when it closes. Confined to the
/// client's event loop.
public final class SampledCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private final List<TrafficSample> samples;
  private final TrafficSample.Client client;
  private final @Nullable ChunkedCall<?, ?> chunked = ChunkedResponses.current();
  private String method;
  private @Nullable ByteString key;
  private long requestBytes;
  private long responseBytes;

  /// Wraps `call`. Construct it in an interceptor, because it reads the call's gRPC context.
  public SampledCall(ServerCall<Q, R> call, String user, List<TrafficSample> samples) {
    super(call);
    this.samples = samples;
    this.client = new TrafficSample.Client(addressOf(call), user);
    this.method = Objects.requireNonNull(call.getMethodDescriptor().getBareMethodName());
  }

  /// Returns the client's host without the port, or the empty string if the call is not over TCP.
  public static String addressOf(ServerCall<?, ?> call) {
    return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
            instanceof InetSocketAddress remote
        ? remote.getHostString()
        : "";
  }

  public ServerCall.Listener<Q> wrapListener(ServerCall.Listener<Q> next) {
    return new SimpleForwardingServerCallListener<>(next) {
      @Override
      public void onMessage(Q request) {
        requestBytes = ((MessageLite) request).getSerializedSize();
        key = keyOf(request);
        if (request instanceof TxnRequest txn && ReadOnlyTxn.isReadOnly(txn)) {
          method = RequestTimes.READ_ONLY_TXN;
        }
        super.onMessage(request);
      }
    };
  }

  @Override
  public void sendMessage(R message) {
    responseBytes += ((MessageLite) message).getSerializedSize();
    super.sendMessage(message);
  }

  @Override
  public void close(Status status, Metadata trailers) {
    long sent = Math.max(responseBytes, chunked == null ? 0 : chunked.chunkedBytes());
    samples.forEach(sample -> sample.recordCall(client, method, key, requestBytes, sent));
    super.close(status, trailers);
  }

  private static @Nullable ByteString keyOf(Object request) {
    return switch (request) {
      case RangeRequest range -> range.getKey();
      case PutRequest put -> put.getKey();
      case DeleteRangeRequest delete -> delete.getKey();
      case TxnRequest txn when txn.getCompareCount() > 0 -> txn.getCompare(0).getKey();
      case TxnRequest txn when txn.getSuccessCount() > 0 -> keyOf(requestOf(txn.getSuccess(0)));
      default -> null;
    };
  }

  private static MessageLite requestOf(RequestOp operation) {
    return switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> operation.getRequestRange();
      case REQUEST_PUT -> operation.getRequestPut();
      case REQUEST_DELETE_RANGE -> operation.getRequestDeleteRange();
      case REQUEST_TXN, REQUEST_NOT_SET -> operation.getRequestTxn();
    };
  }
}
