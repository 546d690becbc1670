package io.coxswain.server.statemachine.watch;

import static io.coxswain.server.statemachine.watch.WatchWorld.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.mvcc.Event;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.statemachine.watch.WatchOutlet.Notice;
import io.coxswain.server.statemachine.watch.WatchStream.WatchSpec;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Events carry `prev_kv` on every path to a watcher, or the watcher is cancelled.
///
/// Revision 2 creates keys of 1 MiB, and revision 4 deletes or overwrites them. Revisions 3 and 5 are small.
class PreviousValuesTest {
  private static final int MIB = 1 << 20;
  private static final int FITTING = (int) Math.ceilDiv(MemoryPlan.DEFAULT.watchBytes(), MIB);
  private static final int FEW = 9;
  private static final int MANY = 2 * FITTING;
  private static final long CHANGE = 4;

  enum Path {
    LIVE,
    FROM_THE_RING,
    FROM_THE_HISTORY,
    /// The revision leaves the ring while the client does not read.
    SLOW_CLIENT
  }

  enum Client {
    GO,
    ASKS_FOR_FRAGMENTS,
    OTHER
  }

  private WatchWorld world = new WatchWorld(100 * MIB);
  private RecordingOutlet outlet = new RecordingOutlet();

  static Stream<Arguments> cases() {
    return Stream.of(Path.values())
        .flatMap(path ->
            Stream.of(Client.values())
                .flatMap(client -> Stream.of(true, false).map(d -> Arguments.of(path, client, d))));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void valuesThatFitArriveInOneResponseUnlessTheWatchAsksForFragments(
      Path path, Client client, boolean delete) {
    watch(path, client, FEW, delete);

    assertThat(eventsOfTheChange(1)).hasSize(FEW).allMatch(PreviousValuesTest::hasLargePrevKv);
    assertThat(responsesOfTheChange(1)).hasSize(client == Client.ASKS_FOR_FRAGMENTS ? FEW : 1);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void valuesBeyondMemoryArriveInFragmentsOrInOneLongResponse(
      Path path, Client client, boolean delete) {
    watch(path, client, MANY, delete);

    assertThat(eventsOfTheChange(1)).hasSize(MANY).allMatch(PreviousValuesTest::hasLargePrevKv);
    assertThat(responsesOfTheChange(1))
        .allMatch(response -> response.events().size() <= FITTING || client == Client.OTHER)
        .extracting(Notice.Events::fragment)
        .endsWith(false)
        .containsOnlyOnce(false);
    assertThat(responsesOfTheChange(1).size() == 1).isEqualTo(client == Client.OTHER);
  }

  @ParameterizedTest
  @EnumSource(names = {"LIVE", "FROM_THE_RING", "FROM_THE_HISTORY"})
  void otherWatchersDoNotUseUpAWatchersShare(Path path) {
    world = new WatchWorld(path == Path.FROM_THE_HISTORY ? 1 : 100 * MIB);
    world.putOf("v".repeat(MIB), keys("", MANY));
    world.put("other");
    WatchStream stream = world.open(outlet);
    Runnable create =
        () ->
            IntStream.range(0, MANY)
                .forEach(i -> stream.create(i + 1, spec(key(i), "", CHANGE, false)));
    if (path == Path.LIVE) {
      create.run();
      world.settle();
    }
    world.put(keys("-", MANY));
    world.put("other");
    if (path != Path.LIVE) {
      create.run();
      world.settle();
    }

    for (int id = 1; id <= MANY; id++) {
      assertThat(eventsOfTheChange(id)).singleElement().matches(PreviousValuesTest::hasLargePrevKv);
    }
    assertThat(world.counts().synced()).isEqualTo(MANY);
  }

  static Stream<Arguments> compactions() {
    return Stream.of(Client.values())
        .flatMap(client -> Stream.of(CHANGE, CHANGE + 1).map(at -> Arguments.of(client, at)));
  }

  @ParameterizedTest
  @MethodSource("compactions")
  void aCompactionInTheMiddleOfAResponseTakesNothingAway(Client client, long compacted) {
    outlet = client == Client.GO ? RecordingOutlet.ofGoClient() : new RecordingOutlet();
    WatchStream stream = world.open(outlet);
    world.putOf("v".repeat(MIB), keys("", MANY));
    world.put("other");
    stream.create(1, spec("k", "l", 0, client == Client.ASKS_FOR_FRAGMENTS));
    world.settle();
    outlet.takeOnly(1);
    world.put(keys("-", MANY));
    world.put("other");

    world.compact(compacted);
    outlet.takeOnly(Integer.MAX_VALUE);
    stream.onReady();
    world.settle();

    assertThat(eventsOfTheChange(1)).hasSize(MANY).allMatch(PreviousValuesTest::hasLargePrevKv);
    assertThat(world.counts().synced()).isOne();
    assertThat(world.kv.openScans()).isEmpty();
  }

  enum Loss {
    COMPACTED_AT_THE_CHANGE,
    COMPACTED_AFTER_THE_CHANGE,
    DAMAGED
  }

  static Stream<Arguments> losses() {
    return Stream.of(Loss.values())
        .flatMap(loss ->
            Stream.of(Path.LIVE, Path.FROM_THE_RING, Path.FROM_THE_HISTORY)
                .map(path -> Arguments.of(loss, path)));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void aValueThatIsGoneCancelsOnlyTheWatchersThatNeedIt(Loss loss, Path path) {
    world = new WatchWorld(path == Path.FROM_THE_HISTORY ? 1 : 100 * MIB);
    WatchStream stream = world.open(outlet);
    world.put("k1", "k2");
    world.put("other");
    stream.create(1, spec("k", "l", 0, false));
    stream.create(2, WatchWorld.range("k", "l", 0));
    world.settle();
    outlet.takeOnly(path == Path.LIVE ? Integer.MAX_VALUE : 0);
    world.putQuietly("k1", "-k2");
    world.putQuietly("k3");
    if (path != Path.LIVE) {
      world.settle();
    }

    switch (loss) {
      case COMPACTED_AT_THE_CHANGE -> world.compact(CHANGE);
      case COMPACTED_AFTER_THE_CHANGE -> world.compact(CHANGE + 1);
      case DAMAGED -> world.kv.damagePreviousValues();
    }
    outlet.takeOnly(Integer.MAX_VALUE);
    stream.onReady();
    world.settle();

    assertThat(outlet.eventsOf(1)).isEmpty();
    assertThat(outlet.heard())
        .contains(
            new Notice.Cancelled(
                1, CHANGE + 1, world.kv.compacted(), loss == Loss.DAMAGED ? CatchUp.DAMAGED : ""));
    boolean eventsAreGone =
        loss == Loss.COMPACTED_AFTER_THE_CHANGE && path == Path.FROM_THE_HISTORY;
    assertThat(outlet.eventsOf(2)).hasSize(eventsAreGone ? 0 : 3);
    assertThat(world.kv.openScans()).isEmpty();
  }

  @Test
  void aWatchThatStartsAtTheCompactedRevisionGetsItWithoutPreviousValues() {
    world.put("k");
    world.put("k");
    world.put("-k");
    world.compact(3);

    world.open(outlet).create(1, spec("k", "l", 3, false));
    world.settle();

    assertThat(outlet.eventsOf(1)).containsExactly("3 k", "4 -k");
    assertThat(eventsOfTheChange(1)).singleElement().matches(Event::hasPrevKv);
  }

  @Test
  void aProgressNotificationWaitsForTheEvents() {
    WatchStream stream = world.open(outlet);
    world.putOf("v".repeat(MIB), keys("", FEW));
    world.put("other");
    stream.create(1, spec("k", "l", 0, false));
    world.settle();
    world.putQuietly(keys("-", FEW));
    stream.requestProgress();
    world.settle();

    assertThat(outlet.heard())
        .hasExactlyElementsOfTypes(
            Notice.Created.class, Notice.Events.class, Notice.Progress.class);
  }

  /// Runs the revisions past watcher 1, and checks that it gets each event once and in order.
  private void watch(Path path, Client client, int count, boolean delete) {
    world = new WatchWorld(path == Path.LIVE || path == Path.FROM_THE_RING ? 100 * MIB : 1);
    outlet = client == Client.GO ? RecordingOutlet.ofGoClient() : new RecordingOutlet();
    WatchStream stream = world.open(outlet);
    WatchSpec spec = spec("k", "l", CHANGE - 1, client == Client.ASKS_FOR_FRAGMENTS);
    boolean early = path == Path.LIVE || path == Path.SLOW_CLIENT;
    world.putOf("v".repeat(MIB), keys("", count));
    if (early) {
      stream.create(1, spec);
      world.settle();
    }
    outlet.takeOnly(path == Path.SLOW_CLIENT ? 1 : Integer.MAX_VALUE);
    world.put("k");
    world.put(keys(delete ? "-" : "", count));
    world.put("k");
    if (!early) {
      stream.create(1, spec);
    }
    for (int read = 0; read < count + 3; read++) {
      outlet.takeOnly(path == Path.SLOW_CLIENT ? 1 : Integer.MAX_VALUE);
      stream.onReady();
      world.settle();
    }

    Stream<String> changed = Stream.of(keys(delete ? "4 -" : "4 ", count));
    assertThat(outlet.eventsOf(1))
        .isEqualTo(Stream.of(Stream.of("3 k"), changed, Stream.of("5 k")).flatMap(s -> s).toList());
    assertThat(world.counts().synced()).isEqualTo(1);
  }

  private List<Notice.Events> responsesOfTheChange(long watchId) {
    return outlet.heard().stream()
        .filter(notice -> notice.watchId() == watchId && notice instanceof Notice.Events)
        .map(Notice.Events.class::cast)
        .filter(response -> response.events().stream().anyMatch(PreviousValuesTest::isOfTheChange))
        .toList();
  }

  private List<Event> eventsOfTheChange(long watchId) {
    return responsesOfTheChange(watchId).stream()
        .flatMap(response -> response.events().stream())
        .filter(PreviousValuesTest::isOfTheChange)
        .toList();
  }

  private static boolean isOfTheChange(Event event) {
    return event.getKv().getModRevision() == CHANGE;
  }

  private static boolean hasLargePrevKv(Event event) {
    return event.getPrevKv().getValue().size() == MIB
        && event.getPrevKv().getKey().equals(event.getKv().getKey());
  }

  private static WatchSpec spec(String from, String to, long startRevision, boolean fragment) {
    return new WatchSpec(
        bytes(from), bytes(to), startRevision, true, false, false, false, fragment);
  }

  private static String key(int number) {
    return "k" + (100 + number);
  }

  private static String[] keys(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + key(i)).toArray(String[]::new);
  }
}
