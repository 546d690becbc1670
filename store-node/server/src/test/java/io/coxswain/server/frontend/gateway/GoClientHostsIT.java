package io.coxswain.server.frontend.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.telemetry.Health;
import io.coxswain.server.frontend.gateway.limits.ClientConnection;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class GoClientHostsIT {
  /// Loopback clients are not counted, so a real member never evicts them.
  private static final Set<String> LOOPBACK = Set.of(ClientConnection.LOCAL_HOST);

  private static final ByteString KEY = ByteString.copyFromUtf8("k");
  private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();
  private static final WatchRequest CREATE =
      WatchRequest.newBuilder()
          .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
          .build();

  @AutoClose private final GatewayUnderTest server = new GatewayUnderTest();
  private final GoClientHosts hosts = server.gateway.goClientHosts();
  private final List<ManagedChannel> channels = new ArrayList<>();

  GoClientHostsIT() throws IOException {}

  @AfterEach
  void closeChannels() {
    channels.forEach(ManagedChannel::shutdownNow);
  }

  @Test
  void loopbackClientsAreNotCounted() {
    KVGrpc.newBlockingStub(connectAsGo()).put(PUT);
    assertThat(hosts.countConnections()).isEmpty();
  }

  @Test
  void anEvictedHostKeepsHttpAndItsOtherClients() throws Exception {
    var other = KVGrpc.newBlockingStub(connect());
    other.put(PUT);

    hosts.evict(LOOPBACK, true);

    assertThatThrownBy(() -> KVGrpc.newBlockingStub(connectAsGo()).put(PUT))
        .hasMessageContaining("UNAVAILABLE");
    assertThat(other.put(PUT).hasHeader()).isTrue();
    assertThat(server.send("GET", "/livez", "").statusCode()).isEqualTo(200);

    hosts.evict(Set.of(), false);
    assertThat(KVGrpc.newBlockingStub(connectAsGo()).put(PUT).hasHeader()).isTrue();
  }

  @Test
  void aResetNeedsNoEventLoop() throws Exception {
    CountDownLatch stuck = new CountDownLatch(1);
    CountDownLatch released = new CountDownLatch(1);
    server.member.applying =
        _ -> {
          stuck.countDown();
          Uninterruptibles.awaitUninterruptibly(released);
          return new CompletableFuture<>();
        };
    var put = KVGrpc.newFutureStub(connectAsGo()).put(PUT);
    try {
      stuck.await();
      hosts.evict(LOOPBACK, true);
      assertThatThrownBy(put::get).hasMessageContaining("UNAVAILABLE");
    } finally {
      released.countDown();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aResetSparesAWatchThatCannotResume(boolean resumable) throws Exception {
    var watch = WatchGrpc.newBlockingV2Stub(connectAsGo()).watch();
    watch.write(CREATE);
    assertThat(watch.read()).matches(WatchResponse::getCreated);
    server.member.watches.getFirst().resumable = resumable;

    hosts.evict(LOOPBACK, true);

    if (resumable) {
      assertThatThrownBy(watch::read).hasMessageContaining("UNAVAILABLE");
    } else {
      watch.write(CREATE);
      assertThat(watch.read()).matches(WatchResponse::getCreated);
    }
  }

  @Test
  void aMemberWhoseLoopsRunEndsAWatchGracefully() throws Exception {
    var watch = WatchGrpc.newBlockingV2Stub(connectAsGo()).watch();
    watch.write(CREATE);
    assertThat(watch.read()).matches(WatchResponse::getCreated);
    server.member.health = Health.newBuilder().setSickness(Health.Sickness.STARVED).build();

    hosts.evict(LOOPBACK, false);

    assertThat(watch.read().getEventsList()).as("the last progress notification").isEmpty();
    assertThatThrownBy(watch::read).hasMessageContaining("there is no connection available");
  }

  private ManagedChannel connect() {
    channels.add(
        NettyChannelBuilder.forAddress(server.port.address())
            .usePlaintext()
            .userAgent("grpc-go/1")
            .build());
    return channels.getLast();
  }

  private Channel connectAsGo() {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER), "3.7");
    return ClientInterceptors.intercept(
        connect(), MetadataUtils.newAttachHeadersInterceptor(headers));
  }
}
