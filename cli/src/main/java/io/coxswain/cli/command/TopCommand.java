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
  private static final Duration MEASURE_TIMEOUT = Duration.ofMinutes(1);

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
    requireInRange("--seconds", seconds, 60);
    requireInRange("--depth", depth, 16);
    requireInRange("--limit", limit, 1000);
    try (Cluster cluster = target().openCluster(name)) {
      Members members = cluster.members();
      List<Members.Address> addresses = cluster.addresses();
      MeasureKeysResponse sizes =
          AnyMemberRequests.sendToAnyMember(
              cluster,
              addresses,
              member ->
                  UsageGrpc.newBlockingStub(member)
                      .withDeadlineAfter(MEASURE_TIMEOUT)
                      .measureKeys(
                          MeasureKeysRequest.newBuilder().setDepth(depth).setLimit(limit).build()));
      terminal().printProgress("Sampling requests for %d s...".formatted(seconds));
      UsageReport report =
          UsageReport.of(
              sampleTraffic(members, addresses),
              sizes,
              new TenantRequests(cluster, addresses).fetchSerializableReport(),
              limit,
              addressLabeler(cluster));
      terminal().show(output.format, report, TopScreen.render(report, terminal().style()));
    }
    return 0;
  }

  private static void requireInRange(String flag, int value, int max) {
    if (value < 1 || value > max) {
      throw new UserError("%s is %d, but must be from 1 to %d.", flag, value, max);
    }
  }

  private List<Reply<SampleTrafficResponse>> sampleTraffic(
      Members members, List<Members.Address> addresses) {
    SampleTrafficRequest request =
        SampleTrafficRequest.newBuilder().setMillis(seconds * 1000).setDepth(depth).build();
    return members.send(
        addresses,
        member ->
            UsageGrpc.newBlockingStub(member)
                .withDeadlineAfter(Duration.ofSeconds(seconds + 10L))
                .sampleTraffic(request));
  }

  private static UnaryOperator<String> addressLabeler(Cluster cluster) {
    return address ->
        cluster instanceof KubernetesCluster kubernetes
            ? kubernetes.findPodByIp(address).map(pod -> pod + " " + address).orElse(address)
            : address;
  }
}
