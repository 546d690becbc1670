package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseLeasesRequest;
import io.coxswain.api.etcd.LeaseLeasesResponse;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.LeaseStatus;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a member has to hold in its heap for as long as its clients like, keys and leases: it refuses more of them before its memory
/// ends, and goes on with those it has, also after a restart.
class FullIndexStress {
  @TempDir private Path directory;
  private ProcessCluster cluster;
  private MemberProcess member;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws Exception {
    cluster = new ProcessCluster(directory, List.of("a"), List.of("--snapshot-count=1000"));
    member = cluster.members().getFirst();
    member.squeeze();
    cluster.start();
    channel = member.connectCrowd();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    cluster.close();
  }

  @Test
  void itRefusesLongKeysInTime() throws Exception {
    ByteString common = ByteString.copyFrom(new byte[1_400_000]);
    int taken = 0;
    StatusRuntimeException refused = null;
    while (refused == null && taken < 200) {
      PutRequest put = PutRequest.newBuilder().setKey(common.concat(numbered(taken))).build();
      refused = catchThrowableOfType(StatusRuntimeException.class, () -> member.kv().put(put));
      taken += refused == null ? 1 : 0;
    }
    assertThat(refused).hasMessageContaining(WireError.NO_SPACE.text());
    assertThat(taken).isPositive();
    assertThat(keys()).isEqualTo(taken);
    restart();
    assertThat(keys()).isEqualTo(taken);
    var _ =
        member
            .kv()
            .deleteRange(
                DeleteRangeRequest.newBuilder().setKey(common.concat(numbered(0))).build());
    assertThat(keys()).isEqualTo(taken - 1);
  }

  @Test
  void itRefusesLeasesInTimeAndListsThemToThoseWhoRead() throws Exception {
    LeaseGrants grants = new LeaseGrants(channel);
    int taken = grants.grant(400_000, 36_000);
    assertThat(grants.refused()).contains(WireError.NO_SPACE);
    for (int i = 0; i < 200; i++) {
      ClientCall<LeaseLeasesRequest, LeaseLeasesResponse> unread =
          channel.newCall(LeaseGrpc.getLeaseLeasesMethod(), CallOptions.DEFAULT);
      unread.start(new ClientCall.Listener<>() {}, new Metadata());
      unread.sendMessage(LeaseLeasesRequest.getDefaultInstance());
      unread.halfClose();
    }
    assertThat(keys()).isZero();
    channel.shutdownNow();
    channel = member.connectCrowd();
    restart();
    List<LeaseStatus> listed = leases();
    assertThat(listed).hasSize(taken);
    var _ =
        LeaseGrpc.newBlockingStub(channel)
            .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(listed.getFirst().getID()).build());
    assertThat(leases()).hasSize(taken - 1);
  }

  private List<LeaseStatus> leases() {
    return LeaseGrpc.newBlockingStub(channel)
        .withMaxInboundMessageSize(Integer.MAX_VALUE)
        .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
        .getLeasesList();
  }

  private static ByteString numbered(int number) {
    return ByteString.copyFromUtf8("%03d".formatted(number));
  }

  private long keys() {
    ByteString all = ByteString.copyFrom(new byte[1]);
    RangeResponse counted =
        member
            .kv()
            .range(
                RangeRequest.newBuilder().setKey(all).setRangeEnd(all).setCountOnly(true).build());
    return counted.getCount();
  }

  private void restart() throws Exception {
    member.kill();
    member.start();
    member.awaitLeader();
  }
}
