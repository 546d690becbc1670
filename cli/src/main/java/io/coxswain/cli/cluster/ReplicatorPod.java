package io.coxswain.cli.cluster;

import io.coxswain.operator.view.AuxiliaryPod;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/// Runs a `coxswain-store standby` command in the replicator's pod, which can reach both the
/// primary and the standby cluster.
public final class ReplicatorPod {
  private static final String CONTAINER = AuxiliaryPod.REPLICATOR.label();
  private static final String PAIR_FLAGS = "--(remote-)?(endpoints|server-name|credentials)=.*";

  private ReplicatorPod() {}

  /// Returns the command's exit code.
  ///
  /// @param command the arguments after `coxswain-store standby`
  public static int run(
      KubernetesCluster cluster, List<String> command, PrintWriter out, PrintWriter err) {
    var pods = cluster.client().pods().inNamespace(cluster.names().namespace());
    Pod pod =
        pods
            .withLabels(AuxiliaryPod.REPLICATOR.selector(cluster.names()))
            .list()
            .getItems()
            .stream()
            .filter(one -> !one.isMarkedForDeletion() && Pods.whyNotRunning(one).isEmpty())
            .findFirst()
            .orElseThrow(() ->
                new UserError(
                    "%s has no running replicator. Check spec.standby and the condition"
                        + " ReplicationHealthy.",
                    cluster.displayName()));
    Stream<String> flags =
        pod.getSpec().getContainers().stream()
            .filter(container -> container.getName().equals(CONTAINER))
            .flatMap(container -> container.getArgs().stream())
            .filter(flag -> flag.matches(PAIR_FLAGS));
    return PodCommand.execute(
        pods.withName(pod.getMetadata().getName()).inContainer(CONTAINER),
        Stream.concat(Stream.concat(Stream.of("standby"), command.stream()), flags).toList(),
        out,
        err);
  }
}
