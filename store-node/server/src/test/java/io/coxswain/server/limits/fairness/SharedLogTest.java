package io.coxswain.server.limits.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.base.world.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs schedulers in virtual time against a log that applies 2000 small writes a second, in order and after a round trip.
class SharedLogTest {
  private static final long MILLI = 1_000_000;
  private static final long NANOS_PER_WRITE = MILLI / 2;
  private static final int SECONDS = 20;
  private static final int CAPACITY = 2000 * SECONDS;

  private record Event(long nanos, Runnable action) {}

  private final Clock clock =
      new Clock() {
        @Override
        public long nanoTime() {
          return now;
        }

        @Override
        public long wallMillis() {
          return now / MILLI;
        }
      };
  private final Random random = new Random(1);
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::nanos));
  private final WriteScheduler member = new WriteScheduler(clock, () -> true);
  private final List<Client> clients = new ArrayList<>();
  private long now;
  private long logFreeAt;
  private long roundTrip = 5 * MILLI;

  private final class Client {
    final List<Long> latencies = new ArrayList<>();
    final WriteScheduler scheduler;
    final Flow flow;
    long size = 1;
    long pause;

    Client(WriteScheduler scheduler, int weight, int writers) {
      this.scheduler = scheduler;
      flow = new Flow(clients.size(), weight);
      clients.add(this);
      for (int i = 0; i < writers; i++) {
        events.add(new Event(now, this::write));
      }
    }

    void write() {
      long start = now;
      var ticket = scheduler.submit(() -> flow, size * WriteCost.REQUEST);
      Runnable applied =
          () -> {
            latencies.add(now - start);
            ticket.release(true);
            events.add(new Event(now + pause, this::write));
          };
      var _ =
          ticket
              .whenAdmitted()
              .thenRun(() -> {
                long committed = now + roundTrip + random.nextLong(roundTrip / 10);
                logFreeAt = Math.max(logFreeAt, committed) + size * NANOS_PER_WRITE;
                events.add(new Event(logFreeAt, applied));
              });
    }

    double share() {
      return (double) latencies.size() * size / CAPACITY;
    }

    long p99() {
      return latencies.stream().sorted().toList().get(latencies.size() * 99 / 100);
    }
  }

  private Client quiet(WriteScheduler scheduler) {
    Client client = new Client(scheduler, 1, 1);
    client.pause = 50 * MILLI;
    return client;
  }

  private void measure() {
    for (int phase = 0; phase < 2; phase++) {
      clients.forEach(client -> client.latencies.clear());
      long end = now + SECONDS * 1000 * MILLI;
      while (now < end) {
        Event next = events.remove();
        now = next.nanos();
        next.action().run();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 40, 300})
  void aFloodGetsTheIdleCapacityAndHardlyDelaysAQuietFlow(int roundTripMillis) {
    roundTrip = roundTripMillis * MILLI;
    Client flood = new Client(member, 1, 3000);
    Client quiet = quiet(member);

    measure();

    assertThat(flood.share()).isGreaterThan(0.85);
    assertThat(quiet.p99()).isLessThan(3 * roundTrip);
  }

  @Test
  void aFixedWindowLetsTheQueueFormInTheLog() {
    WriteScheduler fixed = new WriteScheduler(clock, () -> false);
    Client flood = new Client(fixed, 1, 3000);
    Client quiet = quiet(fixed);

    measure();

    assertThat(flood.share()).isGreaterThan(0.99);
    assertThat(quiet.p99()).isBetween(700 * MILLI, 800 * MILLI);
  }

  @Test
  void sharesFollowTheWeightsAndNotTheNumberOrSizeOfRequests() {
    Client many = new Client(member, 1, 2000);
    Client large = new Client(member, 1, 50);
    large.size = 10;
    Client heavy = new Client(member, 2, 100);

    measure();

    assertThat(large.share() / many.share()).isBetween(0.98, 1.02);
    assertThat(heavy.share() / many.share()).isBetween(1.96, 2.04);
  }

  @Test
  void anIdleFlowSavesNothingUp() {
    Client first = new Client(member, 1, 100);
    measure();
    Client late = new Client(member, 1, 100);

    measure();

    assertThat(late.share() / first.share()).isBetween(0.98, 1.02);
  }

  @Test
  void theWindowFollowsALeaderThatMovesAwayAndBack() {
    Client flood = new Client(member, 1, 3000);
    Client quiet = quiet(member);
    measure();

    roundTrip = 150 * MILLI;
    measure();
    assertThat(flood.share()).isGreaterThan(0.85);

    roundTrip = 5 * MILLI;
    measure();
    assertThat(quiet.p99()).isLessThan(3 * roundTrip);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void membersDoNotMistakeEachOthersQueuesForDistance(int members) {
    roundTrip = 20 * MILLI;
    List<Client> floods = new ArrayList<>();
    for (int i = 0; i < members; i++) {
      floods.add(new Client(new WriteScheduler(clock, () -> true), 1, 2000));
    }
    Client quiet = quiet(member);

    measure();
    measure();

    assertThat(floods.stream().mapToDouble(Client::share).sum()).isGreaterThan(0.85);
    assertThat(quiet.p99()).isLessThan(3 * roundTrip);
  }
}
