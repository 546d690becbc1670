package io.coxswain.server.statemachine.watch;

import static io.coxswain.server.statemachine.watch.WatchStream.ResumeRule.AFTER_PROGRESS;
import static io.coxswain.server.statemachine.watch.WatchStream.ResumeRule.AT_PROGRESS;
import static io.coxswain.server.statemachine.watch.WatchStream.ResumeRule.NOT_BEFORE_CREATION;
import static io.coxswain.server.statemachine.watch.WatchWorld.bytes;
import static io.coxswain.server.statemachine.watch.WatchWorld.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.statemachine.watch.WatchOutlet.Notice;
import io.coxswain.server.statemachine.watch.WatchStream.ResumeRule;
import io.coxswain.server.statemachine.watch.WatchStream.WatchSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The last responses of a watch stream whose client is sent to another member.
class FinishedStreamTest {
  private final WatchWorld world = new WatchWorld(1 << 20);
  private final RecordingOutlet client = new RecordingOutlet();
  private final WatchStream stream = world.open(client);

  private static WatchSpec withProgress(String key, long start) {
    return new WatchSpec(bytes(key), bytes(""), start, false, true, false, false, false);
  }

  private void create(long id, WatchSpec spec) {
    stream.create(id, spec);
    world.settle();
  }

  private boolean finish(ResumeRule rule) {
    client.takeHeard();
    var finished = stream.finish(rule, 0);
    world.settle();
    return finished.join();
  }

  @Test
  void onlyAWatcherThatAskedLearnsTheCurrentRevision() {
    create(1, withProgress("quiet", 0));
    create(2, withProgress("quiet", 100));
    create(3, key("quiet", 0));
    world.put("other");
    world.put("other");

    assertThat(finish(AFTER_PROGRESS)).isTrue();
    stream.create(4, key("late", 0));
    world.put("quiet");

    assertThat(client.heard()).containsExactly(new Notice.Progress(1, 3));
    assertThat(world.counts().watchers()).isZero();
  }

  @Test
  void oneWatcherBelowTheCompactionHoldsItsStreamUntilProgressIsRequested() {
    create(1, withProgress("quiet", 0));
    create(2, key("quiet", 0));
    world.put("other");
    world.put("other");
    world.compact(3);

    assertThat(finish(AFTER_PROGRESS)).isFalse();
    assertThat(client.heard()).isEmpty();

    stream.requestProgress();
    world.settle();
    assertThat(finish(AFTER_PROGRESS)).isTrue();
  }

  @Test
  void withoutANotificationAQuietWatcherCanResumeOnlyUntilACompaction() {
    create(1, withProgress("quiet", 0));
    world.put("other");
    world.put("other");
    client.takeHeard();

    var before = stream.canResume(AFTER_PROGRESS, 0);
    world.settle();
    var after = stream.canResume(AFTER_PROGRESS, world.revision());
    world.settle();

    assertThat(before).isCompletedWithValue(true);
    assertThat(after).isCompletedWithValue(false);
    assertThat(client.heard()).isEmpty();
    assertThat(world.counts().watchers()).isOne();
  }

  @Test
  void aCompactionOnAnotherMemberCountsToo() {
    create(1, withProgress("quiet", 0));
    var finished = stream.finish(AFTER_PROGRESS, world.revision() + 2);
    world.settle();

    assertThat(finished).isCompletedWithValue(false);
  }

  @Test
  void aWatcherThatWouldGetAnEventFromBeforeItsCreationStaysUntilItsFirstEvent() {
    world.put("k");
    create(1, key("k", 0));
    assertThat(finish(AFTER_PROGRESS)).isFalse();

    world.put("k");
    assertThat(finish(AFTER_PROGRESS)).isTrue();
  }

  @Test
  void afterARestartTheStoreTellsWhichWatchersCanResume() {
    world.putInSnapshot("k");
    world.restarted();
    create(1, key("other", 0));
    create(2, key("k", 0));
    assertThat(finish(AFTER_PROGRESS)).isFalse();

    stream.cancel(2);
    assertThat(finish(AFTER_PROGRESS)).isTrue();
  }

  @Test
  void anOldClientGetsNoNotificationAtTheRevisionOfItsLastEvent() {
    create(1, withProgress("k", 0));
    world.put("k");

    assertThat(finish(AT_PROGRESS)).isTrue();
    assertThat(client.heard()).isEmpty();
  }

  @Test
  void aWatcherThatIsBehindResumesAtItsFirstMissingEventUnlessItsClientWouldSkipIt() {
    create(1, key("k", 0));
    client.takeOnly(1);
    world.put("k");
    world.put("k");
    world.put("k");
    client.takeOnly(Integer.MAX_VALUE);
    var jetcd = stream.finish(NOT_BEFORE_CREATION, 0);
    var go = stream.finish(AFTER_PROGRESS, 0);
    world.settle();

    assertThat(jetcd).isCompletedWithValue(false);
    assertThat(go).isCompletedWithValue(true);
    assertThat(client.eventsOf(1)).containsExactly("2 k");
  }

  /// Compares what a model of the client would get after a random history with what it should get.
  @ParameterizedTest
  @EnumSource
  void aClientThatResumesGetsEveryEventOnceAndNoResponseThatItDidNotAskFor(ResumeRule rule) {
    int closed = 0;
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      closed += new FinishedStreamTest().checkRandomHistory(random, rule) ? 1 : 0;
    }
    assertThat(closed).as("streams that were closed").isBetween(200, 499);
  }

  private boolean checkRandomHistory(Random random, ResumeRule rule) {
    List<Long> changes = new ArrayList<>();
    boolean asked = random.nextBoolean();
    long compacted = 0;
    for (int i = random.nextInt(3); i > 0; i--) {
      putRandomKey(random, changes);
    }
    long start = random.nextBoolean() ? 0 : 1 + random.nextLong(world.revision() + 2);
    long first = start == 0 ? world.revision() + 1 : start;
    create(1, asked ? withProgress("k", start) : key("k", start));
    for (int i = random.nextInt(5); i > 0; i--) {
      switch (random.nextInt(6)) {
        case 0 -> {
          asked = true;
          stream.requestProgress();
          world.settle();
        }
        case 1 -> world.passSeconds(2 * WatchWorld.PROGRESS_SECONDS);
        case 2 -> {
          compacted = world.revision();
          world.compact(compacted);
        }
        default -> putRandomKey(random, changes);
      }
    }

    var finished = stream.finish(rule, 0);
    world.settle();

    assertThat(asked || client.heard().stream().noneMatch(Notice.Progress.class::isInstance))
        .as("every notification was asked for")
        .isTrue();
    if (finished.join()) {
      long resume = resumeRevision(start, rule);
      List<Long> received = new ArrayList<>();
      client.eventsOf(1).forEach(event -> received.add(Long.parseLong(event.split(" ", -1)[0])));
      changes.stream().filter(revision -> revision >= resume).forEach(received::add);
      assertThat(received).isEqualTo(changes.stream().filter(one -> one >= first).toList());
      assertThat(resume).isGreaterThanOrEqualTo(Math.max(start, compacted));
    }
    return finished.join();
  }

  private void putRandomKey(Random random, List<Long> changes) {
    boolean watched = random.nextBoolean();
    world.put(watched ? "k" : "other");
    if (watched) {
      changes.add(world.revision());
    }
  }

  private long resumeRevision(long start, ResumeRule rule) {
    long next = start;
    for (Notice notice : client.heard()) {
      if (rule == ResumeRule.AFTER_ANY_RESPONSE) {
        next = notice.revision() + 1;
        continue;
      }
      next =
          switch (notice) {
            case Notice.Created created ->
                start == 0 || rule == NOT_BEFORE_CREATION
                    ? Math.max(start, created.revision())
                    : start;
            case Notice.Events sent -> sent.events().getLast().getKv().getModRevision() + 1;
            case Notice.Progress progress -> progress.revision() + (rule == AFTER_PROGRESS ? 1 : 0);
            case Notice.Cancelled cancelled -> throw new AssertionError(cancelled);
          };
    }
    return next;
  }
}
