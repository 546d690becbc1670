package io.coxswain.e2e;

import java.time.LocalTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/// Announces each end-to-end test. After a failure it prints the end of the operator's and the
/// members' logs, and saves them whole.
final class Reporter implements BeforeAllCallback, BeforeEachCallback, TestWatcher {

  @Override
  public void beforeAll(ExtensionContext context) {
    say(
        "%s: %s",
        name(context), context.getRequiredTestClass().getAnnotation(EndToEnd.class).value());
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    Evidence.discard();
  }

  @Override
  public void testSuccessful(ExtensionContext context) {
    say("%s: passed", test(context));
  }

  @Override
  public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
    say("%s: FAILED: %s", test(context), String.valueOf(cause));
    Evidence.keep(test(context)).forEach(line -> say("  %s", line));
  }

  private static String name(ExtensionContext context) {
    return context.getRequiredTestClass().getSimpleName();
  }

  private static String test(ExtensionContext context) {
    return name(context) + "." + context.getDisplayName().replaceAll("[^A-Za-z0-9]+", "-");
  }

  /// Prints a line of progress.
  static void say(String format, Object... arguments) {
    System.out.printf(format + "%n", arguments);
  }

  /// Prints a line of progress after the time in UTC, which the logs use too.
  static void sayTimed(String format, Object... arguments) {
    say("%tT ".formatted(LocalTime.now(ZoneOffset.UTC)) + format, arguments);
  }
}
