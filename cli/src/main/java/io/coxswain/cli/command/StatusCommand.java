package io.coxswain.cli.command;

import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.report.ClusterReport;
import io.coxswain.cli.report.ClusterReports;
import io.coxswain.cli.report.Facts;
import io.coxswain.cli.screen.StatusScreen;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "status",
    description =
        "Show members, network and disk latency, storage use, backups and the operator's progress.")
final class StatusCommand extends Subcommand {
  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Mixin WatchOptions watch = new WatchOptions();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws InterruptedException {
    try (Cluster cluster = target().open(name)) {
      watch.show(terminal(), output.format, () -> frame(cluster));
    }
    return 0;
  }

  private WatchOptions.Frame frame(Cluster cluster) {
    ClusterReport report = ClusterReports.of(Facts.of(cluster));
    return new WatchOptions.Frame(
        report, StatusScreen.status(report, terminal().style()), report.at());
  }
}
