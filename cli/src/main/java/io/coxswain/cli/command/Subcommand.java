package io.coxswain.cli.command;

import io.coxswain.cli.screen.Terminal;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParentCommand;

/// The base class of all commands, with access to the terminal and the global flags. `call` returns
/// the exit code.
abstract class Subcommand implements Callable<Integer> {
  static final String NAME = "Name of the StoreCluster.";
  static final String OPTIONAL_NAME =
      "Name of the StoreCluster. Optional if the namespace has only one.";

  @ParentCommand @Nullable Coxswain parent;

  final Terminal terminal() {
    return Objects.requireNonNull(parent).terminal;
  }

  final TargetOptions target() {
    return Objects.requireNonNull(parent).target;
  }

  /// The command name that the user typed.
  final String program() {
    return Objects.requireNonNull(parent).program;
  }
}
