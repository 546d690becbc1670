package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.ReplicatorPod;
import io.coxswain.operator.backup.Flags;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "lost-writes",
    description = "After a forced promotion, list the writes that only the previous primary has.")
final class LostWritesCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the promoted StoreCluster.")
  String name = "";

  @Option(names = "--values", description = "Also print the values.")
  boolean values;

  @Override
  public Integer call() {
    try (KubernetesCluster cluster =
        target()
            .openKubernetes(
                name, "Use coxswain-store standby lost-writes instead; see docs/standby.md.")) {
      target().requireNoCredentials();
      return ReplicatorPod.run(
          cluster,
          new Flags("lost-writes").add("values", values).list(),
          terminal().out(),
          terminal().err());
    }
  }
}
