package io.coxswain.server.frontend.concurrency;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.LeaseKeepAliveResponse;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.statemachine.contract.WriteClaim;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.util.concurrent.ExecutionException;

/// Blocking clients for this member's own services, which act with one caller's identity.
final class InProcessClients {
  private final Channel channel;
  private final WriteClaim cleanup;

  /// @param services an in-process channel to the services
  /// @param caller the identity with which the calls are made
  /// @param cleanup permits deleting the lock or election key of a failed call. A redirect of the
  ///     client withdraws that permission.
  InProcessClients(Channel services, CallerIdentity caller, WriteClaim cleanup) {
    this.cleanup = cleanup;
    this.channel = caller.attachTo(services);
  }

  /// Returns whether a failed call may delete its lock or election key. It may not after a
  /// redirect: the client continues with the same key on another member, and a late deletion would
  /// silently release its lock.
  boolean tryBeginKeyCleanup() {
    return cleanup.tryClaim();
  }

  KVGrpc.KVBlockingStub kv() {
    return KVGrpc.newBlockingStub(channel);
  }

  /// Runs a transaction to its end even if the thread is interrupted, so that the caller learns whether it has written a key.
  TxnResponse txnUninterruptibly(TxnRequest request) {
    try {
      return Uninterruptibles.getUninterruptibly(KVGrpc.newFutureStub(channel).txn(request));
    } catch (ExecutionException failed) {
      throw Status.fromThrowable(failed).asRuntimeException();
    }
  }

  LeaseGrpc.LeaseBlockingStub leases() {
    return LeaseGrpc.newBlockingStub(channel);
  }

  /// Renews a lease. Does nothing if the lease does not exist.
  void keepAlive(long lease) throws InterruptedException, io.grpc.StatusException {
    BlockingClientCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> call =
        ClientCalls.blockingBidiStreamingCall(
            channel, LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT);
    call.write(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
    call.halfClose();
    call.read();
  }

  /// Opens a new watch stream with a single watcher.
  BlockingClientCall<WatchRequest, WatchResponse> watch(WatchCreateRequest request)
      throws InterruptedException, io.grpc.StatusException {
    BlockingClientCall<WatchRequest, WatchResponse> call =
        ClientCalls.blockingBidiStreamingCall(
            channel, WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
    call.write(WatchRequest.newBuilder().setCreateRequest(request).build());
    return call;
  }
}
