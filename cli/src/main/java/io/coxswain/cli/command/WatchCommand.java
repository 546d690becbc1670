package io.coxswain.cli.command;

import io.coxswain.cli.keys.KeyClient;
import io.coxswain.cli.keys.KeySpan;
import io.coxswain.cli.keys.KeyWatch;
import io.coxswain.cli.screen.KeyPrinter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "watch", description = "Print the changes of a key or a prefix until Ctrl-C.")
final class WatchCommand extends KeyCommand {
  @Parameters(paramLabel = "NAME KEY", hideParamSyntax = true, description = ARGUMENTS)
  List<String> words = new ArrayList<>();

  @Option(names = "--prefix", description = PREFIX)
  boolean prefix;

  @Option(
      names = {"--rev", "--revision"},
      paramLabel = "N",
      description = "Start at this revision. Default: the next change.")
  long revision;

  @Override
  void run(KeyPrinter printer) throws InterruptedException {
    Arguments arguments = parse(words, "KEY", 1, 1);
    requireValidRevision(revision);
    KeySpan span = arguments.span(prefix);
    try (KeyClient client = connect(arguments, span, KeyClient.Access.WATCH)) {
      new KeyWatch(client, span, printer::printEvents, terminal()::printProgress).run(revision);
    }
  }
}
