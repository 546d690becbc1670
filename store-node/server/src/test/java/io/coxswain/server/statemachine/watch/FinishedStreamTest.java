package io.coxswain.server.statemachine.watch;

import static io.coxswain.server.statemachine.watch.WatchWorld.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.statemachine.watch.WatchOutlet.Notice;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// The last responses of a watch stream whose client is sent to another member.
class FinishedStreamTest {
  private final WatchWorld world = new WatchWorld(1 << 20);
  private final RecordingOutlet client = new RecordingOutlet();
  private final WatchStream stream = world.open(client);

  @Test
  void aQuietWatcherLearnsTheCurrentRevisionAndOneInTheFutureNothing() {
    stream.create(1, key("quiet", 0));
    stream.create(2, key("quiet", 100));
    world.put("other");
    world.put("other");
    client.takeHeard();

    var finished = stream.finish(true);
    stream.create(3, key("late", 0));
    world.settle();
    world.put("quiet");

    assertThat(finished).isCompletedWithValue(true);
    assertThat(client.heard()).containsExactly(new Notice.Progress(1, 3));
    assertThat(world.counts().watchers()).isZero();
  }

  @Test
  void aWatcherThatIsBehindResumesAtItsFirstMissingEvent() {
    assertThat(finishWhileBehind(false)).isCompletedWithValue(true);
    assertThat(client.eventsOf(1)).containsExactly("2 k");
    assertThat(client.heard().getLast()).isEqualTo(new Notice.Progress(1, 2));
  }

  @Test
  void aStreamThatMustBeSyncedContinuesWhileItIsBehind() {
    assertThat(finishWhileBehind(true)).isCompletedWithValue(false);
    assertThat(client.eventsOf(1)).containsExactly("2 k", "3 k", "4 k");
  }

  private CompletableFuture<Boolean> finishWhileBehind(boolean onlyIfSynced) {
    stream.create(1, key("k", 0));
    world.settle();
    client.takeOnly(1);
    world.put("k");
    world.put("k");
    world.put("k");
    client.takeOnly(Integer.MAX_VALUE);
    var finished = stream.finish(onlyIfSynced);
    world.settle();
    return finished;
  }
}
