package io.coxswain.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every mutant compiles, and the mutation test finds two of them.
class MutantsIT {
  /// So that a hunt in every build ends in seconds: these worlds are known to fail at once.
  private static final long FIRST_SEED = 1;

  private static final long SECONDS_MAX = 300;

  private final HuntFiles paths = HuntFiles.found();

  @TempDir Path workshop;

  @Test
  void everyMutantFitsItsSourceAndCompiles() throws IOException {
    List<String> rotten = new ArrayList<>();
    try (MutantCompiler compiler = new MutantCompiler(paths)) {
      for (List<Mutant> round : rounds(paths.catalogue())) {
        try {
          compiler.compile(round, workshop);
        } catch (IllegalArgumentException misfit) {
          rotten.add(String.valueOf(misfit.getMessage()));
        }
      }
    }
    assertThat(rotten).isEmpty();
  }

  /// Compiling many at once takes little longer than one; each round has at most one of a source.
  private static List<List<Mutant>> rounds(List<Mutant> mutants) {
    List<List<Mutant>> rounds = new ArrayList<>();
    Map<String, Integer> roundsOfSource = new HashMap<>();
    for (Mutant mutant : mutants) {
      int round = roundsOfSource.merge(mutant.source(), 1, Integer::sum) - 1;
      if (round == rounds.size()) {
        rounds.add(new ArrayList<>());
      }
      rounds.get(round).add(mutant);
    }
    return rounds;
  }

  @ParameterizedTest
  @ValueSource(strings = {"follower-acks-before-disk", "leader-counts-itself-before-disk"})
  void aHuntFindsIt(String name) throws IOException, InterruptedException {
    Mutant mutant =
        paths.catalogue().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    try (MutantCompiler compiler = new MutantCompiler(paths)) {
      Outcome outcome = new Hunt(paths, FIRST_SEED, SECONDS_MAX).run(mutant, compiler);
      assertThat(outcome.found()).as("%s was found: %s", name, outcome).isTrue();
    }
  }
}
