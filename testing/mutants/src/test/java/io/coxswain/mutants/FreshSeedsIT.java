package io.coxswain.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the random simulations, without a mutant, on a few seeds from the variable `SEED` on.
/// `.ci/run` derives it from the commit, so that every commit tries seeds that no earlier one has.
///
/// `-Dcoxswain.simulation=NAME` runs one simulation, and `-Dcoxswain.seed=S` one seed.
class FreshSeedsIT {
  /// The CPU time after which a simulation starts no further seed.
  private static final long SECONDS_MAX = WorldProcess.SHORT_SECONDS;

  private static final List<Sample> SAMPLES =
      List.of(
          new Sample(World.RAFT, 100),
          new Sample(World.MEMBER, 3),
          new Sample(World.SWITCHOVER, 4),
          new Sample(World.FAILOVER, 4),
          new Sample(World.OPERATOR, 10),
          new Sample(World.SITES, 1));

  private final HuntFiles paths = HuntFiles.found();

  record Sample(World world, int seeds) {}

  static Stream<Sample> samples() {
    String name = System.getProperty("coxswain.simulation");
    return SAMPLES.stream().filter(sample -> name == null || sample.world() == World.named(name));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void noSeedFails(Sample sample) throws IOException, InterruptedException {
    Long one = Long.getLong("coxswain.seed");
    long from = one == null ? Long.parseLong(System.getenv().getOrDefault("SEED", "0")) : one;
    int seeds = one == null ? sample.seeds() : 1;
    Path log = Files.createDirectories(paths.workshop("fresh-" + sample.world())).resolve("log");

    Outcome outcome =
        new WorldProcess(sample.world(), paths.classPath(), log).run(from, seeds, SECONDS_MAX);

    assertThat(outcome.found())
        .withFailMessage(
            "The %s simulation fails with seed %d: %s%nIts log is %s. Repeat it with:%n%s",
            sample.world(), outcome.seed(), outcome.message(), log, command(sample, outcome))
        .isFalse();
  }

  private static String command(Sample sample, Outcome outcome) {
    return "./mvnw -pl testing/mutants -am test -Dtest=FreshSeedsIT"
        + " -Dsurefire.failIfNoSpecifiedTests=false -Dcoxswain.simulation=%s -Dcoxswain.seed=%d"
            .formatted(sample.world(), outcome.seed());
  }
}
