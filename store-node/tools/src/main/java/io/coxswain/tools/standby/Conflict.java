package io.coxswain.tools.standby;

import java.io.IOException;

/// The clusters are in a state that retrying does not change. The message says what a person has to do.
final class Conflict extends IOException {
  static final String SEED_AGAIN =
      "restore the standby again from a new snapshot of the primary (docs/standby.md)";

  Conflict(String message) {
    super(message);
  }
}
