package io.coxswain.server.oracle;

import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.harness.Poller;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// `testing/bin/differential`: requests drawn from a seed go to a fresh etcd and a fresh member, until the first answers that differ. Then the requests
/// before are thinned out while the two still differ. Every third seed has authentication on.
public final class Differential {
  static final int REQUESTS = 2000;
  private static final int SHRINK_RUNS_MAX = Integer.getInteger("coxswain.shrink", 24);

  private final long seed;
  private final boolean authenticated;

  /// @param steps the last one was answered differently
  record Difference(List<Step> steps, String answers) {
    String text() {
      return steps.stream().map(Step::line).collect(Collectors.joining("\n")) + answers;
    }
  }

  Differential(long seed) {
    this.seed = seed;
    this.authenticated = seed % 3 == 0;
  }

  /// Takes the number of requests and the first seed.
  public static void main(String[] arguments) throws Exception {
    long first = Long.parseLong(arguments[1]);
    long seeds = Math.ceilDiv(Long.parseLong(arguments[0]), REQUESTS);
    int differing = 0;
    for (long seed = first; seed < first + seeds; seed++) {
      Optional<String> found = new Differential(seed).run();
      if (found.isPresent()) {
        System.out.printf("seed %d, which belongs into DifferentialIT:%n%s%n", seed, found.get());
        differing++;
      }
    }
    System.out.printf(
        "%d requests of seeds %d to %d: %d seeds were answered otherwise than by etcd%n",
        seeds * REQUESTS, first, first + seeds - 1, differing);
    System.exit(differing == 0 ? 0 : 1);
  }

  /// Empty if all answers were equal.
  Optional<String> run() throws Exception {
    List<String> users =
        authenticated ? List.of("root", "root", "root", "ann", "ann", "") : List.of("");
    Optional<Difference> found = play(DrawnSteps.of(seed, users, REQUESTS));
    return found.isEmpty() ? Optional.empty() : Optional.of(shrink(found.get()).text());
  }

  /// Leaves out ever smaller runs of steps (delta debugging).
  private Difference shrink(Difference found) throws Exception {
    Difference smallest = found;
    int runs = 0;
    for (int length = found.steps().size() - 1; length > 0; length /= 2) {
      for (int from = 0;
          from + length < smallest.steps().size() && runs < SHRINK_RUNS_MAX;
          runs++) {
        List<Step> fewer = new ArrayList<>(smallest.steps());
        fewer.subList(from, from + length).clear();
        Optional<Difference> still = play(fewer);
        smallest = still.orElse(smallest);
        from += still.isPresent() ? 0 : length;
      }
    }
    return smallest;
  }

  private Optional<Difference> play(List<Step> steps) throws Exception {
    try (TemporaryDirectory scratch = TemporaryDirectory.create();
        Sides sides =
            new Sides(
                scratch.directory(),
                "--bcrypt-cost=4",
                "--auth-token-ttl=3600",
                "--heartbeat-interval=20",
                "--election-timeout=100")) {
      new Poller(List.of()).until("etcd's storage version", () -> hasStorageVersion(sides.theirs));
      for (String line : authenticated ? AuthOracleIT.ROOT_AND_ANN : List.<String>of()) {
        RequestLines.ask(sides, line);
      }
      try (Player theirs = new Player(sides.urls().getFirst(), authenticated);
          Player ours = new Player(sides.urls().getLast(), authenticated)) {
        for (int i = 0; i < steps.size(); i++) {
          sides.compare(
              "",
              play(theirs, steps.get(i), "etcd", sides),
              play(ours, steps.get(i), "Coxswain", sides));
          if (!sides.differences().isEmpty()) {
            return Optional.of(
                new Difference(steps.subList(0, i + 1), sides.differences().getFirst()));
          }
        }
      }
      return Optional.empty();
    }
  }

  /// A new etcd reports none until its first periodic bbolt commit, although it already serves.
  private static boolean hasStorageVersion(ManagedChannel side) {
    return !Sides.call(side, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
        .getStorageVersion()
        .isEmpty();
  }

  private static String play(Player player, Step step, String side, Sides sides) throws Exception {
    try {
      return player.play(step);
    } catch (IOException failed) {
      throw new IOException(
          "%s did not respond to %s%n%s".formatted(side, step.line(), sides.etcdLogTail()), failed);
    }
  }
}
