package io.coxswain.server.statemachine.apply;

/// Executes or rejects one command. Executors form a chain, in which each handles one concern and
/// delegates to the next.
@FunctionalInterface
interface Executor {
  Result execute(Command command, ApplyGroup group);
}
