package io.coxswain.cli.command;

import io.coxswain.cli.keys.KeyClient;
import io.coxswain.cli.keys.KeyReader;
import io.coxswain.cli.keys.KeySpan;
import io.coxswain.cli.screen.KeyPrinter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "ls",
    description = "List one level of the key tree, with the number of keys below each prefix.")
final class ListCommand extends KeyCommand {
  @Parameters(paramLabel = "NAME [PREFIX]", hideParamSyntax = true, description = ARGUMENTS)
  List<String> words = new ArrayList<>();

  @Option(names = "--serializable", description = SERIALIZABLE)
  boolean serializable;

  @Override
  void run(KeyPrinter printer) {
    Arguments arguments = parse(words, "[PREFIX]", 0, 1);
    try (KeyClient client =
        connect(arguments, KeySpan.ofPrefix(arguments.key()), readAccess(serializable))) {
      new KeyReader(client::range).listLevel(arguments.key(), printer::printChildren);
    }
  }
}
