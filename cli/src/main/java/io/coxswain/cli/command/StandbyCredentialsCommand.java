package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "standby-credentials",
    description =
        "Print the Secret with which the other cluster of a pair calls this one. It contains a"
            + " private key.")
final class StandbyCredentialsCommand extends Subcommand {

  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Mixin StandbyCredentials credentials = new StandbyCredentials();

  @Override
  public Integer call() {
    try (KubernetesCluster cluster = target().openKubernetes(name, "See docs/standby.md.")) {
      terminal().out().print(credentials.renderSecret(cluster));
      terminal().out().flush();
    }
    return 0;
  }
}
