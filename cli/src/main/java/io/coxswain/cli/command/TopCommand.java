package io.coxswain.cli.command;

import io.coxswain.api.admin.MeasureKeysRequest;
import io.coxswain.api.admin.MeasureKeysResponse;
import io.coxswain.api.admin.SampleTrafficRequest;
import io.coxswain.api.admin.SampleTrafficResponse;
import io.coxswain.api.admin.UsageGrpc;
import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.Members;
import io.coxswain.cli.cluster.Reply;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.report.UsageReport;
import io.coxswain.cli.screen.TopScreen;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "top",
    description =
        "Show the busiest key prefixes and clients, their watchers, the largest prefixes and"
            + " keys, and the usage of limits.")
final class TopCommand extends Subcommand {
  private static final Duration MEASURE_MAX = Duration.ofMinutes(1);

  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "How many seconds to sample requests, up to 60. Default: ${DEFAULT-VALUE}.")
  int seconds = 5;

  @Option(
      names = "--depth",
      paramLabel = "N",
      description =
          "Number of path segments in a prefix. Default: ${DEFAULT-VALUE}, as in /registry/pods/.")
  int depth = 2;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of rows in each table. Default: ${DEFAULT-VALUE}.")
  int limit = 10;

  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    within("--seconds", seconds, 60);
    within("--depth", depth, 16);
    within("--limit", limit, 1000);
    try (Cluster cluster = target().open(name)) {
      Members members = cluster.members();
      List<Members.Address> addresses = cluster.addresses();
      MeasureKeysResponse sizes =
          Questions.first(
              cluster,
              addresses,
              member ->
                  UsageGrpc.newBlockingStub(member)
                      .withDeadlineAfter(MEASURE_MAX)
                      .measureKeys(
                          MeasureKeysRequest.newBuilder().setDepth(depth).setLimit(limit).build()));
      terminal().say("Sampling requests for %d s...".formatted(seconds));
      UsageReport report =
          UsageReport.of(
              sample(members, addresses),
              sizes,
              new TenantRequests(cluster, addresses).localReport(),
              limit,
              withPod(cluster));
      terminal().show(output.format, report, TopScreen.of(report, terminal().style()));
    }
    return 0;
  }

  private static void within(String flag, int value, int max) {
    if (value < 1 || value > max) {
      throw new UserError("%s is %d, but must be from 1 to %d.", flag, value, max);
    }
  }

  private List<Reply<SampleTrafficResponse>> sample(
      Members members, List<Members.Address> addresses) {
    SampleTrafficRequest request =
        SampleTrafficRequest.newBuilder().setMillis(seconds * 1000).setDepth(depth).build();
    return members.ask(
        addresses,
        member ->
            UsageGrpc.newBlockingStub(member)
                .withDeadlineAfter(Duration.ofSeconds(seconds + 10L))
                .sampleTraffic(request));
  }

  private static UnaryOperator<String> withPod(Cluster cluster) {
    return address ->
        cluster instanceof KubernetesCluster kubernetes
            ? kubernetes.podAt(address).map(pod -> pod + " " + address).orElse(address)
            : address;
  }
}
