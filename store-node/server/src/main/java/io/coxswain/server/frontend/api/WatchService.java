package io.coxswain.server.frontend.api;

import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.api.response.Headers;
import io.coxswain.server.frontend.api.watch.GrpcWatchOutlet;
import io.coxswain.server.frontend.api.watch.SharedEvent;
import io.coxswain.server.frontend.api.watch.UnreadBytes;
import io.coxswain.server.frontend.api.watch.UserWatchAccount;
import io.coxswain.server.frontend.api.watch.WatchCall;
import io.coxswain.server.frontend.api.watch.WatchRequestHandler;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.validation.ApiLimits;
import io.coxswain.server.statemachine.watch.WatchAccount;
import io.coxswain.server.statemachine.watch.WatchHub;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/// Implements etcd's `Watch` service.
final class WatchService extends WatchGrpc.WatchImplBase {
  private final WatchHub watches;
  private final MemberFacts facts;
  private final Access access;
  private final Headers headers;
  private final Ledger memory;
  private final Clock clock;
  private final int keyBytesMax;
  private final SharedEvent.Pool sharedEvents = new SharedEvent.Pool();

  WatchService(ApiBackend backend, Access access, ApiLimits limits, Clock clock) {
    this.access = access;
    this.keyBytesMax = limits.maxRequestBytes();
    this.watches = backend.watches();
    this.facts = backend.facts();
    this.headers = new Headers(backend.facts(), backend.kv());
    this.memory = backend.memory();
    this.clock = clock;
  }

  @Override
  public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> client) {
    var call = (ServerCallStreamObserver<WatchResponse>) client;
    UnreadBytes unread = new UnreadBytes(call, memory, clock);
    GrpcWatchOutlet outlet =
        new GrpcWatchOutlet(call, headers, unread, sharedEvents, callerAccount(), access);
    return new WatchRequestHandler(watches, access, keyBytesMax, outlet, call);
  }

  private WatchAccount callerAccount() {
    Holder holder = WatchCall.currentHolder();
    return access
        .userOf(CallerIdentity.current())
        .<WatchAccount>map(user -> new UserWatchAccount(user, facts))
        .orElse(() -> holder);
  }
}
