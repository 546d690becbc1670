package io.coxswain.server.frontend.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.election.CampaignRequest;
import io.coxswain.api.election.ElectionGrpc;
import io.coxswain.api.election.LeaderRequest;
import io.coxswain.api.election.LeaderResponse;
import io.coxswain.api.election.ResignRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.lock.LockGrpc;
import io.coxswain.api.lock.LockRequest;
import io.coxswain.api.lock.LockResponse;
import io.coxswain.api.lock.UnlockRequest;
import io.coxswain.harness.SingleMember;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Many who want the same. What each call answers is compared with etcd (`EtcdOracleIT`).
@Timeout(300)
class ContendersIT {
  private static final long PATIENCE_SECONDS = 60;
  private static final ByteString NAME = ByteString.copyFromUtf8("mine");
  private static final int WAITERS = 20;

  @TempDir Path directory;
  private SingleMember member;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws Exception {
    member = SingleMember.start(directory);
    channel =
        NettyChannelBuilder.forTarget(URI.create(member.clientUrl()).getAuthority())
            .usePlaintext()
            .build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    member.close();
  }

  @Test
  void aLockGoesFromOneToTheNextInTheOrderTheyCame() throws Exception {
    LockGrpc.LockFutureStub locks = LockGrpc.newFutureStub(channel);
    List<Future<LockResponse>> all = new ArrayList<>();
    for (int i = 0; i < WAITERS; i++) {
      all.add(locks.lock(LockRequest.newBuilder().setName(NAME).build()));
      awaitContenders(i + 1);
    }
    for (int i = 0; i < WAITERS; i++) {
      ByteString key = all.get(i).get(PATIENCE_SECONDS, TimeUnit.SECONDS).getKey();
      assertThat(all.subList(i + 1, WAITERS)).noneMatch(Future::isDone);
      var _ = locks.unlock(UnlockRequest.newBuilder().setKey(key).build()).get();
    }
  }

  /// Else everybody behind him would wait until his lease ends.
  @Test
  void whoGivesUpWaitingLeavesNoKeyBehind() throws Exception {
    LockGrpc.LockFutureStub locks = LockGrpc.newFutureStub(channel);
    LockRequest request = LockRequest.newBuilder().setName(NAME).build();
    var _ = locks.lock(request).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    Future<LockResponse> waiting = locks.lock(request);
    awaitContenders(2);
    assertThat(waiting.cancel(true)).isTrue();
    awaitContenders(1);
  }

  @Test
  void anObserverHearsOfEveryLeader() throws Exception {
    ElectionGrpc.ElectionBlockingStub elections = ElectionGrpc.newBlockingStub(channel);
    Iterator<LeaderResponse> leaders =
        elections.observe(LeaderRequest.newBuilder().setName(NAME).build());
    for (String value : List.of("first", "second")) {
      var elected =
          elections.campaign(
              CampaignRequest.newBuilder()
                  .setName(NAME)
                  .setValue(ByteString.copyFromUtf8(value))
                  .build());
      assertThat(leaders.next().getKv().getValue().toStringUtf8()).isEqualTo(value);
      var _ = elections.resign(ResignRequest.newBuilder().setLeader(elected.getLeader()).build());
    }
  }

  private void awaitContenders(int count) {
    RangeRequest all =
        RangeRequest.newBuilder()
            .setKey(NAME)
            .setRangeEnd(ByteString.copyFromUtf8("minf"))
            .setCountOnly(true)
            .build();
    KVGrpc.KVBlockingStub kv =
        KVGrpc.newBlockingStub(channel).withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS);
    while (kv.range(all).getCount() != count) {
      Thread.onSpinWait();
    }
  }
}
