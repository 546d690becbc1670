package io.coxswain.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.StatusResponse;
import io.grpc.Channel;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One URL whose host name has three addresses in the test's `hosts` file, as a headless Service has. Only the last member runs.
class ConnectionTest {
  private Server member;
  private Connection connection;
  private int calls;

  @BeforeEach
  void startTheLastMember() throws IOException {
    member =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.3", 0))
            .addService(
                new MaintenanceGrpc.MaintenanceImplBase() {
                  @Override
                  public void status(StatusRequest request, StreamObserver<StatusResponse> client) {
                    client.onNext(StatusResponse.newBuilder().setLeader(3).build());
                    client.onCompleted();
                  }

                  @Override
                  public void snapshot(
                      SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
                    client.onNext(SnapshotResponse.getDefaultInstance());
                  }
                })
            .build()
            .start();
    URI url = URI.create("http://members.test:" + member.getPort());
    connection =
        new Connection(
            "config", new Endpoints(List.of(url), ClientCredentials.fromDirectory(null), null));
  }

  @AfterEach
  void stop() {
    connection.close();
    member.shutdownNow();
  }

  private long leader(Channel channel) {
    calls++;
    return MaintenanceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(Duration.ofSeconds(30))
        .status(StatusRequest.getDefaultInstance())
        .getLeader();
  }

  @Test
  void aCallReachesTheOnlyRunningMemberAndStaysThere() throws IOException {
    assertThat(connection.callAnyMember(this::leader)).isEqualTo(3);
    assertThat(connection.callAnyMember(this::leader)).isEqualTo(3);

    assertThat(calls).isEqualTo(4);
  }

  @Test
  void aPlainCallIsNotRepeated() {
    assertThatIOException().isThrownBy(() -> connection.call(this::leader));
    assertThat(calls).isEqualTo(1);
  }

  /// The first response lacks the entry, the second is the leader's, and the third is a follower's.
  @ParameterizedTest
  @CsvSource({"false, 2", "true, 3"})
  void theLogReaderStaysWithAMemberThatHasTheEntries(boolean preferFollower, long expected)
      throws IOException {
    Map<Channel, Integer> members = new ConcurrentHashMap<>();
    AtomicInteger count = new AtomicInteger();
    MemberCall<ReadLogResponse> request =
        channel -> {
          int id = members.computeIfAbsent(channel, _ -> count.incrementAndGet());
          var response = ReadLogResponse.newBuilder().setAppliedIndex(id).setLeads(id == 2);
          return (id == 1 ? response : response.addEntries(ByteString.EMPTY)).build();
        };
    LogReader log = new LogReader(connection, _ -> request);

    for (int i = 0; i < 2; i++) {
      ReadLogResponse response = preferFollower ? log.readPreferringFollower(1) : log.read(1);
      assertThat(response.getAppliedIndex()).isEqualTo(expected);
    }
  }

  /// The first member that is asked falls sick, but keeps responding.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLogReaderLeavesAMemberThatFallsSick(boolean preferFollower) throws IOException {
    Set<Channel> sick = ConcurrentHashMap.newKeySet();
    LogReader log =
        new LogReader(
            connection,
            _ -> channel -> ReadLogResponse.newBuilder().setSick(sick.contains(channel)).build());
    for (int i = 0; i < 3; i++) {
      var _ = preferFollower ? log.readPreferringFollower(0) : log.read(0);
      if (i == 0) {
        sick.add(connection.channel());
      }
    }

    assertThat(sick).doesNotContain(connection.channel());
  }

  @Test
  void aSnapshotThatStopsArrivingFails() throws IOException {
    assertThat(connection.callAnyMember(this::leader)).isEqualTo(3);

    assertThatThrownBy(() ->
            Connection.saveSnapshot(
                connection.channel(), OutputStream.nullOutputStream(), Duration.ofMillis(10)))
        .hasMessageContaining("has stopped sending its snapshot");
  }

  @Test
  void aCallFailsAfterOneAttemptAtEachMember() throws InterruptedException {
    member.shutdownNow().awaitTermination();

    assertThatIOException()
        .isThrownBy(() -> connection.callAnyMember(this::leader))
        .withMessageStartingWith("config: ");
    assertThat(calls).isEqualTo(3);
  }
}
