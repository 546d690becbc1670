package io.coxswain.server.base.config;

import io.coxswain.api.text.SafeText;

/// Thrown when the configuration is invalid. The message is a single line for the user.
public final class ConfigRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int CHARS_MAX = 4000;

  /// @param message may quote user input; line breaks are replaced with spaces
  public ConfigRefused(String message) {
    super(SafeText.line(String.join(" ", message.lines().toList()), CHARS_MAX), null, false, false);
  }
}
