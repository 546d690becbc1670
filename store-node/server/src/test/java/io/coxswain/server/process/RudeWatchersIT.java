package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.server.limits.memory.Share;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Hundreds of watchers of large values, polite and rude, against a member whose memory holds a few of them.
@Timeout(600)
class RudeWatchersIT {
  private static final int STREAMS = 400;
  private static final ByteString KEY = ByteString.copyFromUtf8("watched");
  private static final ByteString LARGE = ByteString.copyFrom(new byte[1 << 20]);

  @TempDir Path directory;

  private MemberProcess member;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws Exception {
    member = new ProcessCluster(directory, List.of("small"), List.of()).member("small");
    member.squeeze();
    member.start();
    member.awaitLeader();
    channel = member.connectCrowd();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    member.close();
  }

  @Test
  void aLargeValueReachesAllWatchersOfOneConnection() throws Exception {
    CountDownLatch created = new CountDownLatch(STREAMS);
    CountDownLatch told = new CountDownLatch(STREAMS);
    for (int i = 0; i < STREAMS; i++) {
      watch(Integer.MAX_VALUE, created, told);
    }
    assertThat(created.await(2, TimeUnit.MINUTES)).as(member::log).isTrue();
    putLarge();
    assertThat(told.await(5, TimeUnit.MINUTES)).as(member::log).isTrue();
    assertItServes();
  }

  @Test
  void watchersThatReadNothingCostLittle() throws Exception {
    CountDownLatch created = new CountDownLatch(STREAMS);
    for (int i = 0; i < STREAMS; i++) {
      watch(1, created, new CountDownLatch(1));
    }
    assertThat(created.await(2, TimeUnit.MINUTES)).as(member::log).isTrue();
    for (int i = 0; i < 10; i++) {
      putLarge();
    }
    assertItServes();
    channel.shutdownNow();
    member.await(
        "to have let go of what waited for them", () -> MemoryTaken.of(member, Share.WATCHES) == 0);
  }

  private void watch(int messages, CountDownLatch created, CountDownLatch told) {
    ClientCall<WatchRequest, WatchResponse> call =
        channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(WatchResponse message) {
            (message.getCreated() ? created : told).countDown();
          }
        },
        new Metadata());
    call.request(messages);
    call.sendMessage(
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
            .build());
  }

  private void putLarge() {
    var _ = member.kv().put(PutRequest.newBuilder().setKey(KEY).setValue(LARGE).build());
  }

  private void assertItServes() {
    member.put("small", "value");
    assertThat(member.pairs("small", "smalm")).containsEntry("small", "value");
    assertThat(member.log()).doesNotContain("Cannot reserve", "OutOfMemory");
  }
}
