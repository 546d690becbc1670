package io.coxswain.server.statemachine.contract;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/// Extracts the cause of a failed future.
public final class Causes {
  private Causes() {}

  /// Removes any `CompletionException` and `ExecutionException` wrappers from a failure.
  public static Throwable unwrap(Throwable failure) {
    boolean wrapped =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    Throwable cause = failure.getCause();
    return wrapped && cause != null ? unwrap(cause) : failure;
  }
}
