package io.coxswain.cli.command;

import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.Namespace;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.report.ClusterReport;
import io.coxswain.cli.report.ClusterReports;
import io.coxswain.cli.report.Facts;
import io.coxswain.cli.report.Overview;
import io.coxswain.cli.screen.OverviewScreen;
import io.coxswain.cli.screen.StatusScreen;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "status",
    description =
        "Show members, network and disk latency, storage use, backups and the operator's progress.")
final class StatusCommand extends Subcommand {
  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "List the StoreClusters of all namespaces, the worst first.")
  boolean all;

  @Mixin WatchOptions watch = new WatchOptions();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws InterruptedException {
    if (all) {
      showAll();
      return 0;
    }
    try (Cluster cluster = target().openCluster(name)) {
      watch.show(terminal(), output.format, () -> renderFrame(cluster));
    }
    return 0;
  }

  private void showAll() throws InterruptedException {
    if (name != null) {
      throw new UserError("specify a StoreCluster (%s) or --all-namespaces, not both.", name);
    }
    try (Namespace connection = target().openAllNamespaces()) {
      watch.show(
          terminal(),
          output.format,
          () -> renderFrame(Overview.of(connection.allClusters(), Instant.now())));
    }
  }

  private WatchOptions.Frame renderFrame(Overview overview) {
    return new WatchOptions.Frame(
        overview, OverviewScreen.render(overview, terminal().style()), overview.at());
  }

  private WatchOptions.Frame renderFrame(Cluster cluster) {
    ClusterReport report = ClusterReports.of(Facts.collect(cluster));
    return new WatchOptions.Frame(
        report, StatusScreen.renderStatus(report, terminal().style()), report.at());
  }
}
