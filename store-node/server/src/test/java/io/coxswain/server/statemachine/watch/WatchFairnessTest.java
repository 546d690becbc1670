package io.coxswain.server.statemachine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.statemachine.watch.WatchOutlet.Notice;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchFairnessTest {
  private static final int WATCHERS = 300;
  private static final int PUTS = 200;

  /// With the small ring, the watchers that fall behind have to read history.
  @ParameterizedTest
  @ValueSource(longs = {1 << 24, 1 << 13})
  void oneUsersFanOutDoesNotDelayAnothersEvents(long ringBytes) {
    WatchWorld world = new WatchWorld(ringBytes);
    RecordingOutlet noisy = RecordingOutlet.ofUser("noisy");
    RecordingOutlet quiet = RecordingOutlet.ofUser("quiet");
    WatchStream stream = world.open(noisy);
    for (int id = 1; id <= WATCHERS; id++) {
      stream.create(id, WatchWorld.key("hot", 0));
      world.settle();
    }
    world.open(quiet).create(1, WatchWorld.key("own", 0));
    world.settle();
    long first = world.revision() + 1;

    for (int put = 1; put <= PUTS; put++) {
      world.putQuietly("hot", "own");
      if (put % 10 == 0) {
        int before = eventsSentTo(noisy);
        world.turn();
        assertThat(quiet.eventsOf(1)).hasSize(put);
        assertThat(eventsSentTo(noisy) - before).isLessThan(WATCHERS * 10 / 2);
      }
    }

    world.settle();
    List<String> all =
        LongStream.range(first, first + PUTS).mapToObj(each -> each + " hot").toList();
    for (int id = 1; id <= WATCHERS; id++) {
      assertThat(noisy.eventsOf(id)).isEqualTo(all);
    }
    assertThat(world.counts().synced()).isEqualTo(WATCHERS + 1);
  }

  @Test
  void aPacedUsersEventsWaitAndArriveCompleteWithoutAnotherWrite() {
    WatchWorld world = new WatchWorld(1 << 20);
    RecordingOutlet noisy = RecordingOutlet.ofUser("noisy");
    RecordingOutlet quiet = RecordingOutlet.ofUser("quiet");
    world.open(noisy).create(1, WatchWorld.key("k", 0));
    world.open(quiet).create(1, WatchWorld.key("k", 0));
    world.settle();
    world.pacing.allow(Holder.user("noisy"), 1);

    for (int put = 0; put < 3; put++) {
      world.put("k");
    }
    world.passSeconds(1);
    assertThat(noisy.eventsOf(1)).hasSize(1);
    assertThat(quiet.eventsOf(1)).hasSize(3);

    world.pacing.stop();
    world.passSeconds(1);
    assertThat(noisy.eventsOf(1)).isEqualTo(quiet.eventsOf(1));
  }

  private static int eventsSentTo(RecordingOutlet outlet) {
    return outlet.heard().stream()
        .mapToInt(notice -> notice instanceof Notice.Events sent ? sent.events().size() : 0)
        .sum();
  }
}
