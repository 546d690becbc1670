package io.coxswain.cli.command;

import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.Reply;
import io.coxswain.cli.report.MemberHistory;
import io.coxswain.cli.report.TimingReport;
import io.coxswain.cli.report.TimingReports;
import io.coxswain.cli.screen.TimingScreen;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "timing",
    description =
        "Chart the last hour of timeouts, round trips, pauses and fsyncs, and list each change of"
            + " the timeouts with its reason.")
final class TimingCommand extends Subcommand {
  /// The number of changes listed with `--watch`. More would scroll the charts off the terminal.
  private static final int WATCHED_CHANGES_MAX = 3;

  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Mixin WatchOptions watch = new WatchOptions();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws InterruptedException {
    try (Cluster cluster = target().openCluster(name)) {
      watch.show(terminal(), output.format, () -> renderFrame(cluster));
    }
    return 0;
  }

  private WatchOptions.Frame renderFrame(Cluster cluster) {
    List<Reply<MemberHistory>> replies =
        cluster.members().sendReadOnly(cluster.addresses(), MemberHistory::fetch);
    TimingReport report = TimingReports.of(cluster.displayName(), replies);
    int changesMax = watch.enabled ? WATCHED_CHANGES_MAX : Integer.MAX_VALUE;
    return new WatchOptions.Frame(
        report, TimingScreen.render(report, terminal().style(), changesMax), report.at());
  }
}
