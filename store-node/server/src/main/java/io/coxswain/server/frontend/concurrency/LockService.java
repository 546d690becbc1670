package io.coxswain.server.frontend.concurrency;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.lock.LockGrpc;
import io.coxswain.api.lock.LockRequest;
import io.coxswain.api.lock.LockResponse;
import io.coxswain.api.lock.UnlockRequest;
import io.coxswain.api.lock.UnlockResponse;
import io.coxswain.server.frontend.concurrency.ContenderQueue.Contender;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;

/// Implements etcd's `Lock` service, for clients without a client-side lock library.
///
/// Source: etcd `server/etcdserver/api/v3lock/lock.go`.
public final class LockService extends LockGrpc.LockImplBase {
  private final WaitingCalls calls;

  public LockService(WaitingCalls calls) {
    this.calls = calls;
  }

  @Override
  public void lock(LockRequest request, StreamObserver<LockResponse> client) {
    calls.serveWaitingCall(
        request.getName(),
        client,
        (services, call) -> {
          ContenderQueue queue = new ContenderQueue(services, request.getName());
          queue.join(
              request.getLease(),
              ByteString.EMPTY,
              contender -> call.respond(awaitLock(services, queue, contender)));
        });
  }

  private static LockResponse awaitLock(
      InProcessClients services, ContenderQueue queue, Contender contender)
      throws InterruptedException, StatusException {
    if (contender.first()) {
      return LockResponse.newBuilder()
          .setHeader(contender.header())
          .setKey(contender.key())
          .build();
    }
    queue.awaitTurn(contender);
    RangeResponse ownKey =
        services.kv().range(RangeRequest.newBuilder().setKey(contender.key()).build());
    if (ownKey.getKvsCount() == 0) {
      throw Status.UNKNOWN.withDescription("mutex: session is expired").asRuntimeException();
    }
    return LockResponse.newBuilder().setHeader(ownKey.getHeader()).setKey(contender.key()).build();
  }

  @Override
  public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> client) {
    calls.serveShortCall(
        client,
        (services, call) ->
            call.respond(
                UnlockResponse.newBuilder()
                    .setHeader(
                        services
                            .kv()
                            .deleteRange(
                                DeleteRangeRequest.newBuilder().setKey(request.getKey()).build())
                            .getHeader())
                    .build()));
  }
}
