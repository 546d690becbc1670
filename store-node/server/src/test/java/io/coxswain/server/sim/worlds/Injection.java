package io.coxswain.server.sim.worlds;

import static io.coxswain.server.sim.worlds.TunedCluster.MILLI;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.diagnosis.Cause;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// One fault on one member of a [BusyCluster], for a minute. The seed chooses the fault, its size, the member, and whether tuning is on.
final class Injection {
  private static final int FAULT_SECONDS = 60;
  private static final int NAMED_SECONDS = 15;
  private static final int AFTERMATH_SECONDS = 30;

  /// A fault, and the finding that names it.
  enum Fault {
    DELAY(Cause.NETWORK_SLOW, false),
    DELAY_BEHIND_PROXY(Cause.NETWORK_SLOW, true),
    JITTER(Cause.NETWORK_JITTER, false),
    JITTER_BEHIND_PROXY(Cause.UNKNOWN_DELAY, true),
    LOSS(Cause.PACKET_LOSS, false),
    SLOW_DISK(Cause.SLOW_DISK, false),
    CPU_LIMIT(Cause.CPU_STARVED, false),
    NEIGHBOR(Cause.CPU_STARVED, false),
    NEIGHBOR_BEHIND_PROXY(Cause.CPU_STARVED, true),
    FREEZE(Cause.LONG_PAUSES, false);

    final Cause cause;
    final boolean proxied;

    Fault(Cause cause, boolean proxied) {
      this.cause = cause;
      this.proxied = proxied;
    }
  }

  /// @param named whether the worst finding of the right cause blamed the victim throughout the last 15 s of the fault
  /// @param wrong the first finding, from the bootstrap to half a minute after the fault, that blames something else
  record Outcome(long seed, Fault fault, boolean named, Optional<String> wrong) {}

  private final long seed;
  private final Fault fault;
  private final SplittableRandom random;
  private final BusyCluster busy;
  private final SimulatedHost victim;
  private boolean active = true;

  Injection(long seed) {
    this.seed = seed;
    this.fault = Fault.values()[Math.floorMod(seed, Fault.values().length)];
    this.random = new SplittableRandom(seed);
    this.busy = new BusyCluster(seed, random.nextBoolean(), fault.proxied);
    this.victim = busy.cluster.hosts().get(random.nextInt(3));
  }

  Outcome run() {
    if (fault != Fault.SLOW_DISK) {
      busy.cluster.hosts().forEach(busy.cores::stretchSyncs);
    }
    busy.warmUp();
    List<Finding> before = List.copyOf(busy.reported);
    busy.reported.clear();
    begin();
    busy.seconds(FAULT_SECONDS - NAMED_SECONDS);
    boolean named = true;
    for (int i = 0; i < NAMED_SECONDS; i++) {
      busy.seconds(1);
      named &= isNamed();
    }
    end();
    busy.seconds(AFTERMATH_SECONDS);
    Optional<Finding> wrong =
        before.stream()
            .filter(finding -> !is(finding, Cause.CPU_STARVED))
            .findFirst()
            .or(() -> busy.reported.stream().filter(this::isWrong).findFirst());
    return new Outcome(
        seed,
        fault,
        named,
        wrong.map(one ->
            "the fault was on %s, but %s says: %s"
                .formatted(victim.name(), one.getCause(), one.getEvidence())));
  }

  /// Asks the healthy members, which repeat their leader's assessment.
  private boolean isNamed() {
    return busy.cluster.hosts().stream()
        .filter(host -> host != victim)
        .flatMap(host -> host.core().orElseThrow().tuner().assessment().getFindingsList().stream())
        .anyMatch(finding -> is(finding, fault.cause) && blamesVictim(finding));
  }

  /// The busy cores are a true finding for every member. So are the elections that the victim causes.
  private boolean isWrong(Finding finding) {
    if (is(finding, Cause.CPU_STARVED)) {
      return false;
    }
    return !blamesVictim(finding)
        || !(is(finding, fault.cause) || is(finding, Cause.FLAPPING_MEMBER));
  }

  private boolean blamesVictim(Finding finding) {
    return Arrays.asList(finding.getCulprit().split(" to ", -1)).contains(victim.name());
  }

  private static boolean is(Finding finding, Cause cause) {
    return finding.getCause().equals(cause.label());
  }

  private void begin() {
    long size = millis(700, 1100);
    switch (fault) {
      case DELAY, DELAY_BEHIND_PROXY -> busy.delay(victim, millis(120, 500));
      case JITTER, JITTER_BEHIND_PROXY ->
          repeat(
              1500,
              4000,
              () -> {
                busy.delay(victim, size);
                busy.cluster.world().after(500 * MILLI, () -> busy.delay(victim, 0));
              });
      case LOSS -> busy.cores.lose(victim, random.nextDouble(0.03, 0.1));
      case SLOW_DISK -> TunedCluster.slowSyncs(victim, random.nextLong(400, 1000));
      case CPU_LIMIT ->
          repeat(1000, 1001, () -> busy.cores.throttle(victim, Math.min(size, 900 * MILLI)));
      case NEIGHBOR, NEIGHBOR_BEHIND_PROXY ->
          repeat(1200, 3000, () -> busy.cores.waitForCpu(victim, size));
      case FREEZE -> repeat(2000, 5000, () -> busy.cores.freeze(victim, size));
    }
  }

  private void end() {
    active = false;
    busy.delay(victim, 0);
    busy.cores.lose(victim, 0);
    if (fault == Fault.SLOW_DISK) {
      victim.disk().trouble().atEachSync(() -> {});
    }
  }

  private void repeat(long leastMillis, long mostMillis, Runnable episode) {
    if (active) {
      episode.run();
      busy.cluster
          .world()
          .after(millis(leastMillis, mostMillis), () -> repeat(leastMillis, mostMillis, episode));
    }
  }

  private long millis(long least, long most) {
    return random.nextLong(least, most) * MILLI;
  }
}
