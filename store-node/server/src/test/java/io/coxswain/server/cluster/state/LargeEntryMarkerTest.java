package io.coxswain.server.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.Outcome;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.apply.StateMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LargeEntryMarkerTest {
  private static final long LARGE = 3;
  private static final List<Entry> LOG =
      LongStream.rangeClosed(1, 5).mapToObj(i -> new Entry(2, i, new Payload.Empty())).toList();

  private final SeededRandomness random = new SeededRandomness(1);
  private final SimulatedDisk disk = new SimulatedDisk(random);
  private final Logger logger = (Logger) LoggerFactory.getLogger(LargeEntryMarker.class);
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private final List<List<Long>> groups = new ArrayList<>();
  private AppliedMetadata empty;

  @BeforeEach
  void prepare() throws IOException {
    disk.createDirectories(DataLayout.MEMBER);
    try (StateStore store = ModelStateStore.on(disk, random).open("state")) {
      empty =
          ReplicatedState.readAppliedMetadata(store, new Timing(0, 100_000_000, 1_000_000_000, 0));
    }
    logged.start();
    logger.addAppender(logged);
  }

  @AfterEach
  void detach() {
    logger.detachAppender(logged);
  }

  @Test
  void anEntryIsNamedOnlyAfterItHasFailedAloneAndIsStillRetried() throws IOException {
    new LargeEntryMarker(disk).onEntryStarted(LOG.get(2));

    assertThatThrownBy(() -> start(false)).isInstanceOf(OutOfMemoryError.class);
    assertThat(groups).containsExactly(List.of(1L, 2L), List.of(LARGE));
    assertThat(failures()).isEmpty();

    assertThatThrownBy(() -> start(false)).isInstanceOf(OutOfMemoryError.class);
    assertThat(failures())
        .singleElement()
        .asString()
        .startsWith("Raft log entry 3 of term 2 ")
        .contains("Raise the memory limit first")
        .hasSizeLessThan(380);

    start(true);
    assertThat(groups).last().isEqualTo(List.of(LARGE));
    assertThat(disk.list(DataLayout.MEMBER)).isEmpty();
  }

  @Test
  void aMemberThatWasOnlyKilledNamesNoEntry() throws IOException {
    new LargeEntryMarker(disk).onEntryStarted(LOG.get(2));

    start(true);

    assertThat(failures()).isEmpty();
    assertThat(disk.list(DataLayout.MEMBER)).isEmpty();
  }

  @Test
  void aFinishedEntryIsNotRetried() {
    LargeEntryMarker marker = new LargeEntryMarker(disk);
    marker.onEntryStarted(LOG.get(2));
    marker.onGroupFinished();

    start(false);

    assertThat(groups).isEmpty();
  }

  @Test
  void aLogWithAnotherEntryAtThatIndexIsNotApplied() throws IOException {
    new LargeEntryMarker(disk).onEntryStarted(new Entry(1, LARGE, new Payload.Empty()));

    start(false);

    assertThat(groups).isEmpty();
    assertThat(disk.list(DataLayout.MEMBER)).isEmpty();
  }

  @Test
  void aDamagedFileIsDropped() throws IOException {
    new LargeEntryMarker(disk).onEntryStarted(LOG.get(2));
    disk.flipBits(DataLayout.MEMBER + "/applying", 0, 1);

    start(false);

    assertThat(groups).isEmpty();
    assertThat(disk.list(DataLayout.MEMBER)).isEmpty();
  }

  private List<String> failures() {
    return logged.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(message -> message.endsWith("[APPLY_FAILED]"))
        .toList();
  }

  /// Starts a member whose state was not flushed.
  private void start(boolean enoughMemory) {
    LargeEntryMarker marker = new LargeEntryMarker(disk);
    marker.retryMarkedEntry(
        new StateMachine() {
          private long index;

          @Override
          public AppliedMetadata appliedMetadata() {
            return new AppliedMetadata(
                index, 2, empty.conf(), empty.timing(), empty.members(), empty.features());
          }

          @Override
          public List<Outcome> apply(List<Entry> group) {
            groups.add(group.stream().map(Entry::index).toList());
            marker.onEntryStarted(group.getLast());
            if (group.getLast().index() == LARGE && !enoughMemory) {
              throw new OutOfMemoryError();
            }
            index = group.getLast().index();
            marker.onGroupFinished();
            return group.stream().<Outcome>map(_ -> new Outcome.EmptyEntryApplied()).toList();
          }

          @Override
          public boolean runCompactionStep() {
            return false;
          }
        },
        from -> LOG.subList((int) from - 1, LOG.size()));
  }
}
