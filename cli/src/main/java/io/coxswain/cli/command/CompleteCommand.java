package io.coxswain.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Implements kubectl's shell completion by printing one candidate per line.
@Command(name = "__complete", hidden = true)
final class CompleteCommand extends Subcommand {
  /// The words on the command line. The last is the one to complete.
  @Parameters List<String> words = new ArrayList<>();

  @Spec @Nullable CommandSpec own;

  @Override
  public Integer call() {
    String[] typed = words.isEmpty() ? new String[] {""} : words.toArray(String[]::new);
    String partial = typed[typed.length - 1];
    List<CharSequence> endings = new ArrayList<>();
    AutoComplete.complete(
        Objects.requireNonNull(own).root(), typed, typed.length - 1, partial.length(), 0, endings);
    endings.stream()
        .map(ending -> partial + ending.toString().strip())
        .filter(word -> word.startsWith("-") == partial.startsWith("-"))
        .distinct()
        .forEach(terminal().out()::println);
    return 0;
  }
}
