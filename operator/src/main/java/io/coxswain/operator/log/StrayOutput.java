package io.coxswain.operator.log;

import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/// Redirects output that would bypass Logback: gRPC's `java.util.logging` records and uncaught
/// exceptions.
public final class StrayOutput {
  private StrayOutput() {}

  /// Installs the redirection for the whole process.
  public static void capture() {
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    Thread.setDefaultUncaughtExceptionHandler((_, failure) ->
        LoggerFactory.getLogger(StrayOutput.class)
            .error("a thread exited with an uncaught exception", failure));
  }
}
