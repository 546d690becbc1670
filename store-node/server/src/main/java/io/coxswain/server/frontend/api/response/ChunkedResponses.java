package io.coxswain.server.frontend.api.response;

import io.coxswain.api.etcd.KVGrpc;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.util.function.LongConsumer;

/// Wraps each call of a service in a [ChunkedCall], so that `Range` can send its response in
/// chunks.
///
/// `Range` is registered with gRPC as a server-streaming method, because only then does gRPC allow
/// headers and trailers without a message between them. The wire format is the same, and inner
/// interceptors and the service still see a unary method.
public final class ChunkedResponses {
  private static final Context.Key<ChunkedCall<?, ?>> CALL = Context.key("piecewise call");

  private ChunkedResponses() {}

  /// Returns the wrapped call that this thread is serving.
  public static ChunkedCall<?, ?> current() {
    return CALL.get();
  }

  /// @param sentBytes counts the bytes that are sent in chunks
  public static ServerServiceDefinition wrap(
      ServerServiceDefinition service, LongConsumer sentBytes) {
    ServerServiceDefinition.Builder all =
        ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
    service.getMethods().forEach(method -> all.addMethod(wrapMethod(method, sentBytes)));
    return all.build();
  }

  private static <Q, R> ServerMethodDefinition<Q, R> wrapMethod(
      ServerMethodDefinition<Q, R> method, LongConsumer sentBytes) {
    MethodDescriptor<Q, R> original = method.getMethodDescriptor();
    boolean range =
        original.getFullMethodName().equals(KVGrpc.getRangeMethod().getFullMethodName());
    return ServerMethodDefinition.create(
        range ? original.toBuilder().setType(MethodType.SERVER_STREAMING).build() : original,
        (call, headers) -> {
          ChunkedCall<Q, R> chunked =
              new ChunkedCall<>(call, original, ChunkSink.OPENING.get(), sentBytes);
          Context context = Context.current().withValue(CALL, chunked);
          return chunked.wrapListener(
              Contexts.interceptCall(context, chunked, headers, method.getServerCallHandler()));
        });
  }
}
