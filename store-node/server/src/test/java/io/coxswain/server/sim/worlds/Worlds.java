package io.coxswain.server.sim.worlds;

import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.LogMarks;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.features.Coverage;
import io.coxswain.server.sim.features.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Many worlds, some at a time, each in one thread of its own; what failed, what they had in them, and what
/// they cost.
final class Worlds implements AutoCloseable {
  private static final int FAILURES_MAX = 10;
  private static final int ROUNDS_MAX = 40;
  private static final int CANDIDATES = 500;

  private final int threads;
  private final TreeMap<Long, Throwable> failures = new TreeMap<>();
  private final TreeMap<String, Integer> counts = new TreeMap<>();
  private final Coverage coverage = new Coverage();
  private int worlds;
  private int begun;
  private long firstSeed;
  private long lastSeed;
  private final LogMarks logged = new LogMarks();
  private long simulatedNanos;
  private long nanos;

  Worlds(int threads) {
    this.threads = threads;
  }

  /// Runs worlds of these seeds until there are no more, time is up, or enough have failed.
  void run(LongStream seeds, Duration time) throws InterruptedException {
    long began = System.nanoTime();
    PrimitiveIterator.OfLong next = seeds.iterator();
    List<Thread> running = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      running.add(Thread.ofPlatform().start(() -> runFrom(next, began + time.toNanos())));
    }
    for (Thread thread : running) {
      thread.join();
    }
    nanos += System.nanoTime() - began;
  }

  /// Runs further seeds until every mark is reached. Any change to the product gives each seed another run, and so moves the rare paths.
  void runUntilReached(Collection<Mark> marks, LongStream seeds) throws InterruptedException {
    run(seeds.takeWhile(_ -> !reached().containsAll(marks)), Duration.ofHours(1));
  }

  /// Runs further seeds until every pair of features is reached and every part of the API is checked.
  /// Each round takes the seeds that draw the most missing pairs.
  void runUntilCovered(long from) throws InterruptedException {
    for (long round = 0; round < ROUNDS_MAX && !coverage().isComplete(); round++) {
      List<Set<Feature>> missing = coverage().missingPairs();
      Comparator<Set<Feature>> promise =
          Comparator.<Set<Feature>>comparingLong(
                  drawn -> missing.stream().filter(drawn::containsAll).count())
              .thenComparingInt(Set::size);
      run(
          Seeds.range(from + round * CANDIDATES, CANDIDATES)
              .boxed()
              .sorted(Comparator.comparing(Feature::drawnBy, promise.reversed()))
              .limit(threads)
              .mapToLong(Long::longValue),
          Duration.ofHours(1));
    }
  }

  synchronized Coverage coverage() {
    return coverage;
  }

  private void runFrom(PrimitiveIterator.OfLong seeds, long untilNanos) {
    while (System.nanoTime() - untilNanos < 0) {
      long seed;
      synchronized (this) {
        if (!seeds.hasNext() || failures.size() >= FAILURES_MAX) {
          return;
        }
        seed = seeds.nextLong();
        firstSeed = begun++ == 0 ? seed : firstSeed;
        lastSeed = seed;
      }
      Simulation world = new Simulation(seed);
      try {
        world.run();
      } catch (Throwable failure) {
        // A long search can be stopped before it reports.
        System.out.printf("The world of seed %d failed: %s%n", seed, failure);
        synchronized (this) {
          failures.put(seed, failure);
        }
      }
      add(world.cluster(), world.coverage());
    }
  }

  private synchronized void add(SimulatedCluster world, Coverage reached) {
    coverage.addAll(reached);
    worlds++;
    simulatedNanos += world.world().ageNanos();
    world.counts().forEach((what, times) -> counts.merge(what, times, Integer::sum));
  }

  @Override
  public void close() {
    logged.close();
  }

  /// Fails with the first failure, beside it the others.
  synchronized void requireNoneFailed() {
    if (!failures.isEmpty()) {
      AssertionError all = new AssertionError("worlds of these seeds failed: " + failures.keySet());
      failures.values().forEach(all::addSuppressed);
      throw all;
    }
  }

  /// How many runs have finished.
  synchronized int count() {
    return worlds;
  }

  /// The rare paths that at least one run has taken.
  synchronized List<Mark> reached() {
    return Stream.of(Mark.values()).filter(mark -> allCounts().containsKey(mark.words)).toList();
  }

  private Map<String, Integer> allCounts() {
    Map<String, Integer> all = new TreeMap<>(counts);
    all.putAll(logged.counts());
    return all;
  }

  /// What there was and what it cost.
  synchronized String report() {
    StringBuilder text = new StringBuilder();
    text.append(
        "%d worlds of seeds %d to %d, %.0f simulated seconds in %.1f s on %d threads: %.0f worlds an hour, %d failed%n"
            .formatted(
                worlds,
                firstSeed,
                lastSeed,
                simulatedNanos / 1e9,
                nanos / 1e9,
                threads,
                worlds * 3.6e12 / nanos,
                failures.size()));
    Map<String, Integer> all = allCounts();
    all.forEach((what, times) -> text.append("%9d %s%n".formatted(times, what)));
    for (Mark mark : Mark.values()) {
      if (!all.containsKey(mark.words)) {
        text.append("    never %s%n".formatted(mark.words));
      }
    }
    Stream.concat(coverage.missingPairs().stream(), coverage.missingRequestParts().stream())
        .forEach(missing -> text.append("    never %s%n".formatted(missing)));
    return text.toString();
  }
}
