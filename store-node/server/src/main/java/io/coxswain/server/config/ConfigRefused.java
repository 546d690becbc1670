package io.coxswain.server.config;

import io.coxswain.api.text.SafeText;

/// A configuration that a member must not start with. The message is one line, for a person.
public final class ConfigRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int CHARS_MAX = 4000;

  /// @param message may quote what was written, line breaks included
  public ConfigRefused(String message) {
    super(SafeText.line(String.join(" ", message.lines().toList()), CHARS_MAX), null, false, false);
  }
}
