package io.coxswain.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// A process that runs worlds of one simulation until one fails ([RunWorlds]).
///
/// @param world the simulation
/// @param log for what it says; its outcome lies beside it
record WorldProcess(World world, String classPath, Path log) {
  /// Processor time may be short; by then the process must have been forgotten by the machine.
  private static final long WALL_SECONDS_FOR_ONE = 30;

  /// In a run of up to this many seconds, the C2 compiler costs more CPU than it saves.
  static final long SHORT_SECONDS = 40;

  /// Runs at least one world.
  ///
  /// @param from first seed
  /// @param worldsMax how many worlds at most
  /// @param seconds of processor time after which none begins any more
  /// @throws IllegalStateException if the process ends without an outcome
  Outcome run(long from, long worldsMax, long seconds) throws IOException, InterruptedException {
    Path result = log.resolveSibling("outcome");
    Files.deleteIfExists(result);
    Process process = start(from, worldsMax, seconds, result);
    try {
      boolean ended = process.waitFor(WALL_SECONDS_FOR_ONE * (seconds + 60), TimeUnit.SECONDS);
      if (ended && Files.exists(result)) {
        return Outcome.parse(Files.readString(result));
      }
      throw new IllegalStateException(
          "%s worlds ended without an outcome; see %s".formatted(world, log));
    } finally {
      process.destroyForcibly();
    }
  }

  private Process start(long from, long worldsMax, long seconds, Path result) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            // A simulation of members with large values keeps up to 700 MB of files in memory.
            "-Xmx2g",
            "-XX:+UseSerialGC",
            // A miscompiled copy would count as a detected mutant (decision 063).
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:DisableIntrinsic=_clone",
            "-XX:TieredStopAtLevel=" + (seconds <= SHORT_SECONDS ? 1 : 4),
            "-XX:+ExitOnOutOfMemoryError",
            "-cp",
            classPath,
            RunWorlds.class.getName(),
            world.door,
            String.valueOf(from),
            String.valueOf(worldsMax),
            String.valueOf(seconds),
            result.toString())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }
}
