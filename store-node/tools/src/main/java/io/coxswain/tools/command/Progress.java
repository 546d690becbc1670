package io.coxswain.tools.command;

import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The current step of an export or a restore, for the logs and for `/status`. Thread-safe.
final class Progress {
  private static final Logger LOG = LoggerFactory.getLogger(Progress.class);

  private final AtomicReference<String> step = new AtomicReference<>("starting");

  String current() {
    return String.valueOf(step.get());
  }

  void report(String next) {
    if (!next.equals(step.getAndSet(next))) {
      LOG.atInfo().addKeyValue("action", next).log("starting the next restore step");
    }
  }
}
