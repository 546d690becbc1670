package io.coxswain.server.statemachine.watch;

import static io.coxswain.server.statemachine.watch.WatchWorld.key;
import static io.coxswain.server.statemachine.watch.WatchWorld.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.statemachine.watch.WatchOutlet.Notice;
import io.coxswain.server.storage.mvcc.RevisionScan;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Revision 3 is larger than the memory for watchers, and has a small revision on each side.
class LargeRevisionsTest {
  private static final List<String> KEYS =
      IntStream.range(10, 40).mapToObj(number -> "k" + number).toList();

  private final WatchWorld world = new WatchWorld(1000);
  private final RecordingOutlet client = RecordingOutlet.ofGoClient();
  private final WatchStream stream = world.open(client);

  @BeforeEach
  void write() {
    world.put("k10", "other");
    world.putOf("v".repeat(1 << 20), KEYS.toArray(String[]::new));
    world.put("k10", "other");
  }

  @Test
  void aWatcherOfAllKeysGetsEveryEventOnceInFragments() {
    stream.create(1, range("k", "l", 2));
    world.settle();

    assertThat(client.eventsOf(1)).isEqualTo(allEvents());
    assertThat(responsesAtTheLargeRevision())
        .extracting(Notice.Events::fragment)
        .hasSize(KEYS.size())
        .endsWith(true, false)
        .containsOnlyOnce(false);
    assertThat(world.counts().synced()).isEqualTo(1);
  }

  @Test
  void aStreamFinishesOnlyAfterTheLastFragment() {
    client.takeOnly(5);
    stream.create(1, range("k", "l", 3));
    world.settle();
    var finished = stream.finish(WatchStream.ResumeRule.AFTER_PROGRESS, 0);
    world.settle();
    assertThat(finished).isNotDone();

    client.takeOnly(Integer.MAX_VALUE);
    stream.onReady();
    world.settle();

    assertThat(finished).isCompletedWithValue(true);
    assertThat(responsesAtTheLargeRevision()).hasSize(KEYS.size());
    assertThat(client.heard().getLast())
        .isInstanceOfSatisfying(Notice.Events.class, last -> assertThat(last.fragment()).isFalse());
  }

  @Test
  void aPartThatFitsIsNotSplit() {
    stream.create(1, range("k20", "k25", 2));
    stream.create(2, key("other", 2));
    world.settle();

    assertThat(client.eventsOf(1)).containsExactly("3 k20", "3 k21", "3 k22", "3 k23", "3 k24");
    assertThat(responsesAtTheLargeRevision()).singleElement().matches(one -> !one.fragment());
    assertThat(client.eventsOf(2)).containsExactly("2 other", "4 other");
  }

  @Test
  void nothingComesBetweenTheFragmentsOfASlowClient() {
    stream.create(1, range("k", "l", 2));
    stream.create(2, range("k", "l", 2));
    stream.create(3, key("live", 0));
    for (int i = 0; i < 200; i++) {
      client.takeOnly(1);
      stream.onReady();
      if (i % 3 == 0) {
        stream.requestProgress();
        world.put("live");
      }
      world.settle();
    }

    assertThat(client.eventsOf(1)).isEqualTo(allEvents());
    assertThat(client.eventsOf(2)).isEqualTo(allEvents());
    List<Notice> heard = client.heard();
    for (int i = 0; i < heard.size(); i++) {
      if (heard.get(i) instanceof Notice.Events events && events.fragment()) {
        assertThat(heard.get(i + 1)).isInstanceOf(Notice.Events.class);
        assertThat(heard.get(i + 1).watchId()).isEqualTo(events.watchId());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRejectionWaitsForTheEndOfTheResponse(boolean joinsFragments) {
    RecordingOutlet slow = joinsFragments ? client : new RecordingOutlet();
    WatchStream its = stalledInTheLargeRevision(slow);

    its.reject("invalid");
    for (int read = 0; read < KEYS.size() + 3; read++) {
      slow.takeOnly(1);
      its.onReady();
      world.settle();
    }

    assertThat(slow.heard())
        .map(notice ->
            notice instanceof Notice.Events events ? "events " + events.revision() : notice + "")
        .containsSubsequence("events 3", new Notice.Cancelled(-1, 4, 0, "invalid") + "")
        .doesNotContainSubsequence(new Notice.Cancelled(-1, 4, 0, "invalid") + "", "events 3");
  }

  @Test
  void aClientThatDoesNotJoinFragmentsGetsTheRevisionInOneResponse() {
    RecordingOutlet other = new RecordingOutlet();
    WatchStream its = world.open(other);
    its.create(1, range("k", "l", 2));
    its.create(2, range("k20", "k22", 2));
    world.settle();

    assertThat(other.eventsOf(1)).isEqualTo(allEvents());
    assertThat(other.eventsOf(2)).containsExactly("3 k20", "3 k21");
    assertThat(other.heard()).noneMatch(one -> one instanceof Notice.Events e && e.fragment());
    assertThat(world.kv.openScans()).isEmpty();
  }

  @Test
  void aRevisionThatNoMessageCanHoldCancelsTheWatcherBeforeIt() {
    RecordingOutlet other = new RecordingOutlet();
    other.eventsPerMessageMax = KEYS.size() - 1;
    world.open(other).create(1, range("k", "l", 2));
    world.settle();

    assertThat(other.eventsOf(1)).containsExactly("2 k10");
    assertThat(other.heard().getLast())
        .isInstanceOfSatisfying(
            Notice.Cancelled.class, last -> assertThat(last.compactRevision()).isEqualTo(4));
    assertThat(world.kv.openScans()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aClientThatStopsReadingCannotPinACompactedRevisionForLong(boolean joinsFragments) {
    RecordingOutlet slow = joinsFragments ? client : new RecordingOutlet();
    WatchStream its = stalledInTheLargeRevision(slow);
    slow.unreadNanos = Long.MAX_VALUE;
    world.passSeconds(1);
    world.compact(3);
    slow.unreadNanos = LargeRevisions.STALL_NANOS_MAX;
    world.passSeconds(1);

    slow.unreadNanos++;
    slow.expectsAbort = true;
    world.passSeconds(1);
    assertThat(slow.aborted).isTrue();
    its.close();
    world.settle();

    assertThat(world.kv.openScans()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSnapshotInTheMiddleOfTheRevisionEndsTheStream(boolean joinsFragments) {
    RecordingOutlet slow = joinsFragments ? client : new RecordingOutlet();
    WatchStream its = stalledInTheLargeRevision(slow);

    world.kv.openScans().forEach(RevisionScan::close);
    slow.expectsAbort = true;
    slow.takeOnly(Integer.MAX_VALUE);
    its.onReady();
    world.restarted();

    assertThat(slow.aborted).isTrue();
    assertThat(slow.eventsOf(1)).doesNotContain("4 k10");
  }

  private WatchStream stalledInTheLargeRevision(RecordingOutlet slow) {
    WatchStream its = world.open(slow);
    slow.takeOnly(5);
    its.create(1, range("k", "l", 3));
    world.settle();
    assertThat(world.kv.openScans()).hasSize(1);
    return its;
  }

  private static List<String> allEvents() {
    return Stream.of(Stream.of("2 k10"), KEYS.stream().map(key -> "3 " + key), Stream.of("4 k10"))
        .flatMap(events -> events)
        .toList();
  }

  private List<Notice.Events> responsesAtTheLargeRevision() {
    return client.heard().stream()
        .filter(Notice.Events.class::isInstance)
        .map(Notice.Events.class::cast)
        .filter(response -> response.events().getFirst().getKv().getModRevision() == 3)
        .toList();
  }
}
