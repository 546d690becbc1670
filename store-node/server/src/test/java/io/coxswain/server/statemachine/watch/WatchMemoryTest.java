package io.coxswain.server.statemachine.watch;

import static io.coxswain.server.statemachine.watch.WatchWorld.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.error.WireError;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.statemachine.watch.WatchOutlet.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// However many watch, and however little they read, what waits for them stays within its share of memory.
class WatchMemoryTest {
  private static final int MIB = 1 << 20;
  private static final int CLIENTS = 100;

  private final WatchWorld world = new WatchWorld(MIB);
  private final List<Client> clients = new ArrayList<>();

  private long bound() {
    return world.memory.bytesMax(Share.WATCHES);
  }

  private Client client(String watched) {
    Client client = new Client();
    client.stream.create(0, key(watched, 0));
    clients.add(client);
    return client;
  }

  @Test
  void aLargeRevisionReachesManyAsTheyRead() {
    IntStream.range(0, CLIENTS).forEach(_ -> client("a"));
    world.settle();
    clients.forEach(Client::read);
    world.putOf("v".repeat(MIB), "a");
    world.settle();
    assertThat(clients).anyMatch(client -> client.events() == 0);

    for (int i = 0; i < CLIENTS; i++) {
      clients.forEach(Client::read);
      world.passSeconds(1);
    }
    assertThat(clients).allMatch(client -> client.events() == 1 && !client.cutOff);
    assertThat(world.memory.peak(Share.WATCHES)).isLessThan(bound() + 2 * MIB);
  }

  /// They would keep everybody else waiting for ever.
  @Test
  void clientsThatReadNothingAreCutOffWhenOthersWait() {
    IntStream.range(0, CLIENTS).forEach(_ -> client("a"));
    Client polite = client("b");
    world.settle();
    clients.forEach(Client::read);
    world.putOf("v".repeat(MIB), "a");
    world.put("b");
    assertThat(polite.events()).isZero();

    for (int i = 0; i < 100 && polite.events() == 0; i++) {
      polite.read();
      world.passSeconds(1);
    }
    assertThat(polite.events()).isEqualTo(1);
    assertThat(polite.cutOff).isFalse();
    assertThat(clients).anyMatch(client -> client.cutOff);
  }

  @Test
  void whoReadsNothingIsAnsweredNothing() {
    Client client = client("a");
    world.settle();
    client.stream.create(0, key("b", 0));
    world.settle();
    assertThat(client.heard()).hasSize(1);
    client.read();
    world.settle();
    assertThat(client.heard()).hasSize(2);
  }

  @Test
  void unreadEventsOfOneUserDoNotDelayAnother() {
    IntStream.range(0, CLIENTS).forEach(_ -> client("a"));
    world.settle();
    clients.forEach(Client::read);
    world.putOf("v".repeat(MIB), "a");
    world.settle();

    RecordingOutlet quiet = RecordingOutlet.ofUser("quiet");
    world.open(quiet).create(0, key("b", 0));
    world.settle();
    world.put("b");

    assertThat(quiet.eventsOf(0)).hasSize(1);
    assertThat(clients).anyMatch(client -> client.events() == 0);
  }

  @Test
  void theLargestHolderLosesAWatcherToAnotherUser() {
    RecordingOutlet flood = RecordingOutlet.ofUser("flood");
    WatchStream stream = world.open(flood);
    for (int i = 0; i < bound() / MIB; i++) {
      stream.create(0, key("k".repeat(MIB), 0));
      world.settle();
    }
    long newest = flood.takeHeard().stream().mapToLong(Notice::watchId).max().orElseThrow();

    RecordingOutlet quiet = RecordingOutlet.ofUser("quiet");
    world.open(quiet).create(0, key("k".repeat(MIB), 0));
    world.settle();

    assertThat(quiet.heard()).containsExactly(new Notice.Created(0, 1));
    assertThat(flood.heard())
        .containsExactly(new Notice.Cancelled(newest, 1, 0, WireError.TOO_MANY_REQUESTS.text()));
  }

  @Test
  void pendingCommandsOfAllStreamsAreBoundedAndShared() {
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < CLIENTS; i++) {
                WatchStream stream = client("a").stream;
                IntStream.range(0, 1000).forEach(_ -> stream.requestProgress());
              }
            })
        .isInstanceOf(TooManyWatchCommands.class);

    world.open(RecordingOutlet.ofUser("quiet")).create(0, key("b", 0));

    assertThat(clients).filteredOn(client -> client.cutOff).hasSize(1);
  }

  @Test
  void keysOfWatchersAreBounded() {
    RecordingOutlet outlet = new RecordingOutlet();
    WatchStream stream = world.open(outlet);
    String longKey = "k".repeat(MIB);
    for (int i = 0; i < bound() / MIB; i++) {
      stream.create(0, key(longKey, 0));
      world.settle();
    }
    assertThat(outlet.heard())
        .endsWith(new Notice.Cancelled(-1, 1, 0, WireError.TOO_MANY_REQUESTS.text()));
    stream.close();
    world.settle();
    assertThat(world.memory.used(Share.WATCHES)).isZero();
  }

  @Test
  void keysThatNobodyLooksAtYetAreBounded() {
    String longKey = "k".repeat(MIB);
    WatchStream stream = world.open(new RecordingOutlet());
    assertThatThrownBy(
            () -> IntStream.range(0, 100).forEach(_ -> stream.create(0, key(longKey, 0))))
        .isInstanceOf(TooManyWatchCommands.class);
    stream.close();
    world.settle();
    assertThat(world.memory.used(Share.REQUESTS)).isZero();
  }

  /// Books what it was sent until it reads.
  private final class Client implements WatchOutlet {
    private final List<Notice> heard = new ArrayList<>();
    private final WatchStream stream = world.open(this);
    private long unread;
    private long unreadSince;
    private boolean cutOff;

    List<Notice> heard() {
      return heard;
    }

    long events() {
      return heard.stream().filter(Notice.Events.class::isInstance).count();
    }

    void read() {
      world.memory.release(Share.WATCHES, unread);
      unread = 0;
      stream.onReady();
    }

    @Override
    public boolean isReady() {
      return unread == 0;
    }

    @Override
    public void send(Notice notice) {
      heard.add(notice);
      long bytes =
          notice instanceof Notice.Events events
              ? events.events().stream().mapToLong(event -> event.getSerializedSize()).sum()
              : 1;
      world.memory.reserve(Share.WATCHES, bytes);
      unread += bytes;
      unreadSince = world.nanoTime();
    }

    @Override
    public long unreadNanos() {
      return unread == 0 ? 0 : world.nanoTime() - unreadSince;
    }

    @Override
    public long unreadBytes() {
      return unread;
    }

    @Override
    public void abort() {
      cutOff = true;
      read();
      stream.close();
    }
  }
}
