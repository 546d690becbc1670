package io.coxswain.cli.command;

import io.coxswain.cli.cluster.ArchivePod;
import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.operator.backup.Flags;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "history", description = "List who changed a key and when, from the backups.")
final class HistoryCommand extends Subcommand {
  @Parameters(
      arity = "1..2",
      paramLabel = "[NAME] KEY",
      hideParamSyntax = true,
      description = OPTIONAL_NAME + " In the key, write any byte as \\xNN.")
  List<String> words = new ArrayList<>();

  @Option(names = "--prefix", description = "Include all keys that start with KEY.")
  boolean prefix;

  @Option(names = "--values", description = "Also print the values.")
  boolean values;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Start of the period: a time such as 2026-12-25T04:00:00Z, or an age such as 90m or 14d."
              + " Default: 24 hours before its end.")
  @Nullable String since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "End of the period, in the same form. Default: now.")
  @Nullable String until;

  @Option(
      names = "--cluster-id",
      paramLabel = "ID",
      description = "Read the backups of this cluster ID, such as the one before a restore.")
  @Nullable String clusterId;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Output format: text, or json for one object per line. Default: text.")
  LineFormat format = LineFormat.TEXT;

  @Override
  public Integer call() throws InterruptedException {
    if (words.size() > 2) {
      throw new UserError("specify one key, or one prefix with --prefix.");
    }
    try (KubernetesCluster cluster =
        target()
            .openKubernetes(
                words.size() == 2 ? words.getFirst() : null,
                "Use coxswain-store backup history instead; see docs/history.md.")) {
      target().requireNoCredentials();
      Flags command =
          new Flags("history")
              .add("prefix", prefix)
              .add("values", values)
              .add("since", since)
              .add("until", until)
              .add("output", format)
              .add(
                  "cluster-id",
                  clusterId != null
                      ? clusterId
                      : KubernetesCluster.status(cluster.fetchStoreCluster()).clusterId());
      return new ArchivePod(cluster)
          .run(command.list(), words.getLast(), terminal().out(), terminal().err());
    }
  }
}
