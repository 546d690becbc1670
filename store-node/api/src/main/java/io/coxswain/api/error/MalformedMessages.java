package io.coxswain.api.error;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/// Rejects messages that are not valid protobuf, with etcd's error texts (grpc-go's `server.go` and
/// `rpc_util.go`). By default, gRPC would respond with `UNKNOWN` and log a stack trace for each
/// one.
public final class MalformedMessages {
  private static final String WHY = "proto: cannot parse invalid wire-format data";
  private static final String REQUEST = "grpc: error unmarshalling request: " + WHY;
  private static final String MESSAGE = "grpc: failed to unmarshal the received message: " + WHY;

  private MalformedMessages() {}

  /// Wraps a service so that malformed messages never reach it. This must be the outermost wrapper.
  public static ServerServiceDefinition refusedBy(ServerServiceDefinition service) {
    ServerServiceDefinition.Builder all =
        ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
    service.getMethods().forEach(method -> all.addMethod(withMalformedCheck(method)));
    return all.build();
  }

  private static <Q, R> ServerMethodDefinition<Q, R> withMalformedCheck(
      ServerMethodDefinition<Q, R> method) {
    MethodDescriptor<Q, R> strict = method.getMethodDescriptor();
    boolean unary = strict.getType() == MethodType.UNARY;
    return ServerMethodDefinition.create(
        strict.toBuilder(
                new NullIfMalformed<>(strict.getRequestMarshaller()),
                strict.getResponseMarshaller())
            .build(),
        (call, headers) -> {
          // Both the wrapped handler and the rejection of a malformed message may close the call.
          // The handler may also respond after the rejection.
          ClosedOnce<Q, R> once = new ClosedOnce<>(call);
          return new Refusing<>(
              once,
              method.getServerCallHandler().startCall(once, headers),
              Status.INTERNAL.withDescription(unary ? REQUEST : MESSAGE));
        });
  }

  /// Signals a malformed message to the listener as null, because a marshaller has no access to the
  /// call.
  private record NullIfMalformed<T>(Marshaller<T> strict) implements Marshaller<T> {
    @Override
    public InputStream stream(T message) {
      return strict.stream(message);
    }

    @Override
    public @Nullable T parse(InputStream message) {
      try {
        return strict.parse(message);
      } catch (StatusRuntimeException malformed) {
        return null;
      }
    }
  }

  private static final class Refusing<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private final Status refusal;
    private boolean refused;

    Refusing(ServerCall<Q, ?> call, ServerCall.Listener<Q> inside, Status refusal) {
      super(inside);
      this.call = call;
      this.refusal = refusal;
    }

    @Override
    public void onMessage(@Nullable Q message) {
      if (refused) {
        return;
      }
      if (message != null) {
        super.onMessage(message);
        return;
      }
      refused = true;
      call.close(refusal, new Metadata());
    }

    @Override
    public void onHalfClose() {
      if (!refused) {
        super.onHalfClose();
      }
    }

    /// Reports a rejected call as cancelled, because the wrapped handler did not complete it.
    @Override
    public void onComplete() {
      if (refused) {
        super.onCancel();
      } else {
        super.onComplete();
      }
    }
  }
}
