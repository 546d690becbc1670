package io.coxswain.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Runs worlds of one simulation without any mutant: none may fail.
///
/// @param fromSeed first world
/// @param worlds how many of them
record Unmutated(HuntFiles paths, World world, long fromSeed, long worlds) {
  /// After so many it says how it goes.
  private static final long WORLDS_AT_ONCE = 500;

  private static final long SECONDS_AT_ONCE_MAX = 3600;

  Outcome run() throws IOException, InterruptedException {
    Path log = Files.createDirectories(paths.workshop("unmutated-" + world)).resolve("log");
    long done = 0;
    long millis = 0;
    while (done < worlds) {
      Outcome part =
          new WorldProcess(world, paths.classPath(), log)
              .run(fromSeed + done, Math.min(worlds - done, WORLDS_AT_ONCE), SECONDS_AT_ONCE_MAX);
      done += part.worlds();
      millis += part.millis();
      if (part.found()) {
        System.out.printf("seed %d failed: %s; see %s%n", part.seed(), part.message(), log);
        return new Outcome(true, part.detector(), part.message(), part.seed(), done, millis);
      }
      System.out.printf("%d of %d %s worlds, %d s%n", done, worlds, world, millis / 1000);
    }
    return Outcome.survived(fromSeed, done, millis);
  }
}
