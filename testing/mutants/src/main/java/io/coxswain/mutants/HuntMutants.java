package io.coxswain.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Hunts mutants and rewrites `docs/dev/mutation-tests.md`; fails if one survives.
///
/// Arguments: `--seconds N` of processor time for each (600), `--from SEED` (drawn from the date), `--jobs N` (2), and names; none = all.
/// With `--recorded`, each search starts at the seed that last detected the mutant, and the recorded results stay as they are.
/// Or `--unmutated WORLD` and `--worlds N` (10000): that simulation is run without a mutant, and fails if a world does.
/// With `--no-update`, the recorded results and the page stay as they are.
public final class HuntMutants {
  private final HuntFiles paths = HuntFiles.found();
  private final Options options;
  private final List<Mutant> catalogue;
  private final Results results;

  private HuntMutants(Options options) throws IOException {
    this.options = options;
    this.catalogue = paths.catalogue();
    this.results = Results.read(paths.results());
  }

  /// Hunts.
  ///
  /// @throws Exception if a mutant doesn't fit its source, or a hunt can't be run
  public static void main(String[] arguments) throws Exception {
    Options options = Options.of(List.of(arguments));
    HuntMutants hunt = new HuntMutants(options);
    boolean good = options.unmutated.isEmpty() ? hunt.run() == 0 : hunt.runUnmutated();
    System.exit(good ? 0 : 1);
  }

  private boolean runUnmutated() throws IOException, InterruptedException {
    World world = World.named(options.unmutated);
    Outcome outcome = new Unmutated(paths, world, options.fromSeed, options.worlds).run();
    if (options.update) {
      Results unmutated = Results.read(paths.unmutated());
      unmutated.put(world.toString(), outcome);
      unmutated.write();
      Files.writeString(paths.trackRecord(), TrackRecord.page(paths, results));
    }
    return !outcome.found();
  }

  private int run() throws Exception {
    List<Mutant> wanted = options.chosenFrom(catalogue);
    System.out.printf(
        "%d mutants, %d s each at most, worlds from %s on%n",
        wanted.size(), options.seconds, options.recorded ? "the recorded seeds" : options.fromSeed);
    List<String> survivors = new ArrayList<>();
    try (MutantCompiler compiler = new MutantCompiler(paths);
        ExecutorService hunters = Executors.newFixedThreadPool(options.jobs)) {
      List<Future<Boolean>> hunts =
          wanted.stream().map(mutant -> hunters.submit(() -> found(mutant, compiler))).toList();
      for (int i = 0; i < hunts.size(); i++) {
        if (!hunts.get(i).get()) {
          survivors.add(wanted.get(i).name());
        }
      }
    }
    System.out.printf(
        "%d found, %d survived %s%n",
        wanted.size() - survivors.size(), survivors.size(), survivors);
    return survivors.size();
  }

  private boolean found(Mutant mutant, MutantCompiler compiler)
      throws IOException, InterruptedException {
    Outcome outcome;
    try {
      outcome = new Hunt(paths, firstSeed(mutant), options.seconds).run(mutant, compiler);
    } catch (IllegalStateException failure) {
      // The exception surfaces only after all other mutants have run, which can take hours.
      System.out.printf("%-8s %-40s %s%n", "FAILED", mutant.name(), failure.getMessage());
      throw failure;
    }
    System.out.printf(
        "%-8s %-40s %5d worlds %6.1f s  %s: %s%n",
        outcome.found() ? "found" : "SURVIVED",
        mutant.name(),
        outcome.worlds(),
        outcome.millis() / 1000.0,
        outcome.detector(),
        outcome.message());
    if (options.update && !options.recorded) {
      note(mutant, outcome);
    }
    return outcome.found();
  }

  private long firstSeed(Mutant mutant) {
    return options.recorded
        ? results.of(mutant).map(Outcome::seed).orElse(options.fromSeed)
        : options.fromSeed;
  }

  /// At once, so that hunts that were ended early have not been for nothing.
  private synchronized void note(Mutant mutant, Outcome outcome) throws IOException {
    results.put(mutant.name(), outcome);
    results.keepOnly(catalogue);
    results.write();
    Files.writeString(paths.trackRecord(), TrackRecord.page(paths, results));
  }

  private static final class Options {
    private long seconds = 600;
    private long fromSeed = Instant.now().getEpochSecond();
    private boolean recorded;
    private boolean update = true;
    private int jobs = 2;
    private String unmutated = "";
    private long worlds = 10_000;
    private final List<String> names = new ArrayList<>();

    static Options of(List<String> arguments) {
      Options options = new Options();
      for (int i = 0; i < arguments.size(); i++) {
        switch (arguments.get(i)) {
          case "--seconds" -> options.seconds = Long.parseLong(arguments.get(++i));
          case "--from" -> options.fromSeed = Long.parseLong(arguments.get(++i));
          case "--recorded" -> options.recorded = true;
          case "--no-update" -> options.update = false;
          case "--jobs" -> options.jobs = Integer.parseInt(arguments.get(++i));
          case "--unmutated" -> options.unmutated = arguments.get(++i);
          case "--worlds" -> options.worlds = Long.parseLong(arguments.get(++i));
          default -> options.names.add(arguments.get(i));
        }
      }
      return options;
    }

    List<Mutant> chosenFrom(List<Mutant> catalogue) {
      if (names.isEmpty()) {
        return catalogue;
      }
      return names.stream()
          .map(name ->
              catalogue.stream()
                  .filter(mutant -> mutant.name().equals(name))
                  .findFirst()
                  .orElseThrow(() -> new IllegalArgumentException("no mutant is called " + name)))
          .toList();
    }
  }
}
