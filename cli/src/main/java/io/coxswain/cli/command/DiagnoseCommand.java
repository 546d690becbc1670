package io.coxswain.cli.command;

import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.report.Bundle;
import io.coxswain.cli.report.ClusterReport;
import io.coxswain.cli.report.ClusterReports;
import io.coxswain.cli.report.Facts;
import io.coxswain.cli.screen.StatusScreen;
import io.coxswain.cli.screen.Style;
import io.coxswain.cli.screen.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "diagnose",
    description =
        "List the cluster's problems, each with its cause and remedy. Exits with 2 if the cluster"
            + " is unhealthy.")
final class DiagnoseCommand extends Subcommand {
  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Option(
      names = "--bundle",
      description =
          "Also write a support archive with reports, Kubernetes objects, events, logs and metrics."
              + " It contains no keys, values or secrets.")
  boolean bundle;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description = "Path of the support archive; implies --bundle. Default: coxswain-TIME.zip")
  @Nullable Path file;

  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (Cluster cluster = target().openCluster(name)) {
      Facts facts = Facts.collect(cluster);
      ClusterReport report = ClusterReports.of(facts);
      terminal()
          .show(output.format, report, StatusScreen.renderDiagnosis(report, terminal().style()));
      if (bundle || file != null) {
        writeBundle(cluster, facts, report);
      }
      return report.healthy() ? 0 : 2;
    }
  }

  private void writeBundle(Cluster cluster, Facts facts, ClusterReport report)
      throws IOException, InterruptedException {
    Path to =
        file != null ? file : Path.of("coxswain-" + report.at().replaceAll("[-:]", "") + ".zip");
    Map<String, String> reports =
        Map.of(
            "status.txt", StatusScreen.renderStatus(report, Style.PLAIN),
            "diagnosis.txt", StatusScreen.renderDiagnosis(report, Style.PLAIN),
            "status.json", Terminal.serialize(Terminal.Format.JSON, report));
    try (NewFile archive = new NewFile(to)) {
      List<String> missing = Bundle.write(cluster, facts, reports, archive.openStream());
      archive.commit();
      missing.forEach(part -> terminal().printProgress("Not included: " + part));
    }
    terminal()
        .printProgress(
            "Wrote %s. It contains no keys, values or secrets. It does contain addresses and the names of users, nodes and buckets."
                .formatted(to));
  }
}
