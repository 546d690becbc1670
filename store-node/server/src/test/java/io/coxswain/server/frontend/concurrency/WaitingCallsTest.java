package io.coxswain.server.frontend.concurrency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.lock.LockGrpc;
import io.coxswain.api.lock.LockRequest;
import io.coxswain.api.lock.LockResponse;
import io.coxswain.server.base.platform.WaitingThreads;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.frontend.api.response.ChunkedResponses;
import io.coxswain.server.frontend.api.response.ResponseBudget;
import io.coxswain.server.limits.memory.FairPool;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WaitingCallsTest {
  @Test
  void anErrorEndsTheCallAndReleasesItsMemory() throws IOException {
    String name = InProcessServerBuilder.generateName();
    ManagedChannel channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    FairPool pool = new FairPool(() -> 1 << 20);
    ResponseBudget answers = new ResponseBudget(new Ledger(MemoryPlan.DEFAULT), new FakeClock());
    ExecutorService threads = WaitingThreads.newExecutor();
    WaitingCalls calls = new WaitingCalls(channel, threads, pool, pool, answers);
    BindableService failing =
        new LockGrpc.LockImplBase() {
          @Override
          public void lock(LockRequest request, StreamObserver<LockResponse> client) {
            calls.serveShortCall(
                client,
                (_, _) -> {
                  throw new OutOfMemoryError("no direct memory");
                });
          }
        };
    Server server =
        InProcessServerBuilder.forName(name)
            .addService(ChunkedResponses.wrap(failing.bindService(), _ -> {}))
            .build()
            .start();
    try (threads) {
      LockGrpc.LockBlockingStub locks =
          LockGrpc.newBlockingStub(channel).withDeadlineAfter(30, TimeUnit.SECONDS);
      assertThatThrownBy(() -> locks.lock(LockRequest.getDefaultInstance()))
          .hasMessage("UNKNOWN: no direct memory");
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
    assertThat(pool.used()).isZero();
  }
}
