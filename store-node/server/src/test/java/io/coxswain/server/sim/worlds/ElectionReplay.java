package io.coxswain.server.sim.worlds;

import io.coxswain.server.sim.cluster.LogMarks;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedHost;
import java.util.List;
import java.util.SplittableRandom;

/// `testing/bench/elections`: three members with `--tempo=auto` take ten writes a second on hosts of a profile.
///
/// etcd can't run in virtual time. Its model: a leader sends nothing while it syncs or pauses, and is replaced without further cost when the first
/// of two timers from E to 2E runs out. Its followers never hold it up, and a slow way to them only if both are slow.
public final class ElectionReplay {
  private static final long MILLI = TunedCluster.MILLI;
  private static final long STEP_MILLIS = 100;
  private static final long STEPS_AN_HOUR = 3_600_000 / STEP_MILLIS;

  /// Writes that stand still for longer count as unavailable.
  private static final long NOTICED_MILLIS = 300;

  private static final long SETTLING_SECONDS = 600;

  private final HostProfile host;
  private final SplittableRandom random;
  private final TunedCluster tuned;
  private long acknowledgedNanos;
  private long unavailableMillis;

  private ElectionReplay(HostProfile host, long seed) {
    this.host = host;
    this.random = new SplittableRandom(seed);
    this.tuned = new TunedCluster(seed, "--tempo=auto", "--auto-compaction-retention=5m");
  }

  /// Takes the hours, a seed, and a part of the names of the profiles.
  public static void main(String[] arguments) {
    int hours = Integer.parseInt(arguments[0]);
    System.out.println(
        "An hour: needless elections / seconds unavailable\n\n"
            + "| hosts | model of etcd 100/1000 | 50/300 | ours | hand-overs | timeout at the end"
            + " |\n"
            + "|---|---|---|---|---|---|");
    try (LogMarks _ = new LogMarks()) {
      for (HostProfile host :
          HostProfile.ALL.stream().filter(one -> one.name().contains(arguments[2])).toList()) {
        ElectionReplay replay = new ElectionReplay(host, Long.parseLong(arguments[1]));
        System.out.printf(
            "| %s | %s | %s | %s |%n",
            host.name(), replay.etcd(100, 1000), replay.etcd(50, 300), replay.ours(hours));
      }
    }
  }

  private String etcd(long heartbeat, long election) {
    double hours = 100;
    long elections = 0;
    long unavailable = 0;
    for (long step = 0; step < hours * STEPS_AN_HOUR; step++) {
      long stall =
          host.sync().millis(random)
              + host.pause().millis(random)
              + Math.min(host.roundTrip().millis(random), host.roundTrip().millis(random));
      long patience =
          election
              + Math.min(random.nextLong(election), random.nextLong(election))
              - random.nextLong(heartbeat);
      elections += stall > patience ? 1 : 0;
      unavailable += stall > NOTICED_MILLIS ? Math.min(stall, patience) : 0;
    }
    return "%.2f / %.1f".formatted(elections / hours, unavailable / hours / 1000);
  }

  private String ours(int hours) {
    step();
    tuned.seconds(SETTLING_SECONDS);
    tuned.cluster.await("a leader", () -> tuned.cluster.leader().isPresent());
    long terms = tuned.term();
    long handOvers = handOvers();
    unavailableMillis = 0;
    tuned.seconds(hours * 3600L);
    tuned.cluster.await("a leader", () -> tuned.cluster.leader().isPresent());
    double handed = (double) handOvers() - handOvers;
    return "%.2f / %.1f | %.2f | %d ms"
        .formatted(
            (tuned.term() - terms - handed) / hours,
            unavailableMillis / 1000.0 / hours,
            handed / hours,
            tuned.electionMillis());
  }

  /// Each asks two voters.
  private long handOvers() {
    return tuned.cluster.counts().getOrDefault(Mark.ELECTION_SANCTIONED.words, 0) / 2;
  }

  private void step() {
    tuned.cluster.world().after(STEP_MILLIS * MILLI, this::step);
    List<SimulatedHost> members = tuned.cluster.hosts();

    for (SimulatedHost member : members) {
      for (SimulatedHost peer : members) {
        tuned
            .cluster
            .network()
            .slowDown(member.name(), peer.name(), host.roundTrip().millis(random) * MILLI);
      }
      TunedCluster.stallLog(member, host.sync().millis(random));
      long pause = host.pause().millis(random);
      if (pause > 0) {
        TunedCluster.pause(member, pause);
      }
    }
    SimulatedHost asked =
        members.get(
            (int) (tuned.cluster.world().nowNanos() / MILLI / STEP_MILLIS % members.size()));
    tuned.cluster.call(
        asked,
        TunedCluster::put,
        (_, failure) -> {
          if (failure == null) {
            acknowledged();
          }
        });
  }

  private void acknowledged() {
    long now = tuned.cluster.world().nowNanos();
    long gap = (now - acknowledgedNanos) / MILLI - STEP_MILLIS;
    unavailableMillis += gap > NOTICED_MILLIS ? gap : 0;
    acknowledgedNanos = now;
  }
}
