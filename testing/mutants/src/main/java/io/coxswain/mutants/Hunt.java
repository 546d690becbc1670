package io.coxswain.mutants;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Hunts one mutant in a process of its own, in which the mutated classes come before all others.
///
/// @param fromSeed first world
/// @param seconds of processor time for which worlds are run
record Hunt(HuntFiles paths, long fromSeed, long seconds) {
  Outcome run(Mutant mutant, MutantCompiler compiler) throws IOException, InterruptedException {
    Path workshop = paths.workshop(mutant.name());
    Path classes = workshop.resolve("classes");
    clear(classes);
    compiler.compile(List.of(mutant), classes);
    String mutated = classes + File.pathSeparator + paths.classPath();
    Outcome outcome = search(new WorldProcess(mutant.world(), mutated, workshop.resolve("log")));
    if (outcome.found()) {
      requireMutantsDoing(mutant, outcome.seed());
    }
    return outcome;
  }

  /// A short run detects most mutants, so it comes first.
  private Outcome search(WorldProcess process) throws IOException, InterruptedException {
    long shortSeconds = Math.min(seconds, WorldProcess.SHORT_SECONDS);
    Outcome first = process.run(fromSeed, Long.MAX_VALUE, shortSeconds);
    return first.found() || shortSeconds == seconds
        ? first
        : first.followedBy(
            process.run(fromSeed + first.worlds(), Long.MAX_VALUE, seconds - shortSeconds));
  }

  /// A world that fails without the mutant too says nothing about the mutant, and much about what is mutated.
  private void requireMutantsDoing(Mutant mutant, long seed)
      throws IOException, InterruptedException {
    Path log = paths.workshop(mutant.name()).resolve("control.log");
    if (new WorldProcess(mutant.world(), paths.classPath(), log).run(seed, 1, 0).found()) {
      throw new IllegalStateException(
          "the %s world of seed %d, which was to show %s, fails without it too: mend that first; see %s"
              .formatted(mutant.world(), seed, mutant.name(), log));
    }
  }

  private static void clear(Path classes) throws IOException {
    if (Files.exists(classes)) {
      try (var old = Files.walk(classes)) {
        for (Path file : old.filter(Files::isRegularFile).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
