package io.coxswain.cli.cluster;

import com.google.errorprone.annotations.FormatMethod;

/// An error that aborts a command. Its message says what happened and what to do.
public final class UserError extends RuntimeException {
  private static final long serialVersionUID = 1L;

  @FormatMethod
  public UserError(String format, Object... arguments) {
    super(format.formatted(arguments));
  }
}
