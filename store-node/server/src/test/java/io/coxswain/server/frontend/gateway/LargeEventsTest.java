package io.coxswain.server.frontend.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.frontend.api.FakeWatch;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.statemachine.watch.WatchOutlet.Notice;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Many clients watch the same large values over one connection.
class LargeEventsTest {
  private static final int MIB = 1 << 20;
  private static final int CLIENTS = 50;

  private final Event large =
      Event.newBuilder()
          .setKv(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[MIB])))
          .build();

  private final Event small = Event.newBuilder().setType(Event.EventType.DELETE).build();

  private GatewayUnderTest server;
  private ManagedChannel channel;

  @BeforeEach
  void open() throws IOException {
    server = new GatewayUnderTest();
    // By default gRPC grows the window with the measured bandwidth, until a whole event fits in it.
    channel =
        NettyChannelBuilder.forAddress(server.port.address())
            .flowControlWindow(MIB)
            .usePlaintext()
            .build();
  }

  @AfterEach
  void close() {
    channel.shutdownNow();
    server.close();
  }

  @Test
  void areInMemoryOnceAndReachEverybodyInTheirOrder() throws Exception {
    List<Client> clients = clients();
    for (Client client : clients) {
      client.watch.outlet.send(new Notice.Progress(0, 5));
      client.watch.outlet.send(new Notice.Events(0, 6, List.of(small, large), true));
      client.watch.outlet.send(new Notice.Progress(0, 7));
      client.watch.outlet.send(new Notice.Events(0, 8, List.of(large), false));
    }
    assertThat(server.member.memory.peak(Share.WATCHES)).isBetween((long) MIB, 10L * MIB);

    for (Client client : clients) {
      client.call.request(Integer.MAX_VALUE);
      assertThat(client.next().getHeader().getRevision()).isEqualTo(5);
      WatchResponse events = client.next();
      assertThat(events.getEventsList().equals(List.of(small, large))).isTrue();
      assertThat(events.getFragment()).isTrue();
      assertThat(client.next().getHeader().getRevision()).isEqualTo(7);
      assertThat(client.next().getEventsCount()).isEqualTo(1);
    }
    channel.shutdownNow();
    for (Client client : clients) {
      client.awaitEnd();
    }
    assertThat(server.member.memory.used(Share.WATCHES)).isZero();
  }

  /// So thousands of them leave room for those that read.
  @Test
  void costNearlyNothingWhileTheirClientsReadNothing() throws Exception {
    List<Client> clients = clients();
    clients.forEach(
        client -> client.watch.outlet.send(new Notice.Events(0, 6, List.of(large), false)));
    long nearlyNothing = 3L * MIB; // the event, on the heap
    long deadline = System.nanoTime() + GatewayUnderTest.PATIENCE.toNanos();
    while (server.member.memory.used(Share.WATCHES) > nearlyNothing) {
      assertThat(System.nanoTime()).as("still too much is taken").isLessThan(deadline);
      clients.forEach(client -> client.watch.outlet.unreadNanos()); // as the watch room asks
    }
    assertThat(clients).noneMatch(client -> client.watch.outlet.isReady());
  }

  /// A client with a thousand watchers on one key is sent as many small messages for each put.
  @Test
  void smallMessagesShareBuffersAndKeepTheirPlacesAmongOthers() throws Exception {
    Client client = new Client();
    client.watch.outlet.send(new Notice.Events(0, 1, List.of(large), false));
    long before = server.member.memory.used(Share.WATCHES);
    for (int revision = 2; revision <= 100; revision++) {
      client.watch.outlet.send(new Notice.Events(0, revision, List.of(small), false));
    }
    assertThat(server.member.memory.used(Share.WATCHES) - before).isLessThan(100 * 200);

    client.call.request(Integer.MAX_VALUE);
    Event middling =
        Event.newBuilder()
            .setKv(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[5000])))
            .build();
    for (int revision = 1; revision <= 10_000; revision++) {
      int ahead = revision + 100;
      Event next = ahead % 7 == 0 ? middling : small;
      client.watch.outlet.send(new Notice.Events(0, ahead, List.of(next), false));
      assertThat(client.next().getHeader().getRevision()).isEqualTo(revision);
    }
  }

  private List<Client> clients() throws Exception {
    List<Client> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(new Client());
    }
    return clients;
  }

  @Test
  void aClientThatReadsNothingCanBeCutOff() throws Exception {
    Client client = new Client();
    client.watch.outlet.send(new Notice.Events(0, 6, List.of(large), false));
    assertThat(client.watch.outlet.isReady()).isFalse();
    client.watch.outlet.abort();
    client.awaitEnd();
    assertThat(server.member.memory.used(Share.WATCHES)).isZero();
  }

  @Test
  void aNoticeInTheMiddleOfAResponseResetsTheStream() throws Exception {
    Client client = new Client();
    var response = client.watch.outlet.newPiecewiseResponse(0, 6).orElseThrow();
    assertThat(response.tryReserve(List.of(small, small))).isTrue();
    client.call.request(Integer.MAX_VALUE);

    response.send(List.of(small), false);
    client.watch.outlet.send(new Notice.Cancelled(0, 6, 0, "evicted"));

    client.awaitEnd();
    assertThat(client.messages).isEmpty();
    assertThat(server.member.memory.used(Share.WATCHES)).isZero();
  }

  @Test
  void aResponseCannotExceedOneMessage() throws Exception {
    var response = new Client().watch.outlet.newPiecewiseResponse(0, 6).orElseThrow();

    assertThat(response.tryReserve(Collections.nCopies(2047, large))).isTrue();
    assertThat(response.tryReserve(List.of(large))).isFalse();
  }

  /// Reads that its watch was created, and the rest when it is told to.
  private final class Client implements ClientResponseObserver<WatchRequest, WatchResponse> {
    private final BlockingQueue<WatchResponse> messages = new LinkedBlockingQueue<>();
    private final FakeWatch watch;
    private final ClientCallStreamObserver<WatchRequest> call;

    Client() throws Exception {
      call = (ClientCallStreamObserver<WatchRequest>) WatchGrpc.newStub(channel).watch(this);
      call.onNext(
          WatchRequest.newBuilder()
              .setCreateRequest(WatchCreateRequest.getDefaultInstance())
              .build());
      call.request(1);
      assertThat(next().getCreated()).isTrue();
      watch = server.member.watches.getLast();
    }

    WatchResponse next() throws InterruptedException {
      WatchResponse next = messages.poll(GatewayUnderTest.PATIENCE.toSeconds(), TimeUnit.SECONDS);
      assertThat(next).as("the next message").isNotNull();
      return next;
    }

    void awaitEnd() throws Exception {
      watch.closed.get(GatewayUnderTest.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {
      stream.disableAutoRequestWithInitial(0);
    }

    @Override
    public void onNext(WatchResponse message) {
      messages.add(message);
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
