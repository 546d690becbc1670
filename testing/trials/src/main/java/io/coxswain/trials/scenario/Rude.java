package io.coxswain.trials.scenario;

import io.coxswain.harness.Checkout;
import io.coxswain.trials.Workplace;
import io.coxswain.trials.faults.MemoryLimit;
import io.coxswain.trials.workload.LatencyLoad;
import io.coxswain.trials.workload.RudeCase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// Clients without manners against three members with the memory of a pod: none may end, the leader has to stay, and all have to go on
/// serving others. With `--beside` another store is treated alike in the same run, and a table compares them.
///
/// ```
/// testing/trials/rude [--minutes 10] [--mebibytes 768] [--times 10] [--values 20] [--crowd 30]
///     [--seed S] [--only CASE] [--beside ETCD]
/// ```
public final class Rude extends Trial {
  @Option(names = "--minutes")
  long minutes = 10;

  @Option(names = "--mebibytes")
  long mebibytes = 768;

  @Option(names = "--times")
  long times = 10;

  @Option(names = "--values")
  int values = 20;

  @Option(names = "--crowd")
  int crowd = 30;

  @Option(names = "--seed")
  long seed = System.nanoTime();

  @Option(names = "--only")
  String only = "";

  @Option(names = "--beside")
  String beside = "";

  @Override
  void run() throws Exception {
    requireAtLeast("--minutes", minutes, 0);
    requireAtLeast("--mebibytes", mebibytes, 256);
    requireAtLeast("--times", times, 0);
    requireAtLeast("--values", values, 1);
    requireAtLeast("--crowd", crowd, 1);
    Workplace.fresh();
    List<RudeCase> cases = RudeCase.named(only);
    report.say(
        "--seed %d, %d MiB for each member%s"
            .formatted(
                seed, mebibytes, MemoryLimit.isEnforced() ? "" : ", to which nobody holds them"));
    List<RudeRun.Row> rows = new ArrayList<>();
    try (RudeRun ours = start("coxswain", Checkout.launcher())) {
      for (RudeCase each : cases) {
        rows.add(ours.playAlone(each));
      }
      ours.restart(); // the log is full of what was put last
      ours.playTogether(cases, Duration.ofMinutes(minutes), (times * mebibytes) << 20);
      ours.restart();
      ours.fillMemoryWithKeys();
    }
    if (!beside.isEmpty()) {
      try (RudeRun other = start("other", Path.of(beside))) {
        table(rows, other.playOneByOne(cases));
      }
    }
  }

  private RudeRun start(String label, Path program) throws Exception {
    RudeCase.Size size = new RudeCase.Size(values, crowd);
    MemoryLimit limit = new MemoryLimit(program, mebibytes);
    return new RudeRun(label, limit, size, seed, report);
  }

  private static void table(List<RudeRun.Row> ours, List<RudeRun.Row> others) {
    System.out.println(
        "| case | ours | p99 of small puts, ms | the other | p99 of small puts, ms |");
    System.out.println("|---|---|---|---|---|");
    for (int i = 0; i < ours.size(); i++) {
      System.out.printf(
          "| %s | %s | %s | %s | %s |%n",
          ours.get(i).played().what(),
          ours.get(i).outcome(),
          p99(ours.get(i).others()),
          others.get(i).outcome(),
          p99(others.get(i).others()));
    }
  }

  private static String p99(Optional<LatencyLoad.Result> others) {
    return others.map(result -> "%.0f".formatted(result.p99Millis())).orElse("-");
  }
}
