package io.coxswain.harness;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Waits for a condition by checking it repeatedly. A failed gRPC call counts as "not yet".
///
/// @param processes the wait fails at once if one of them exits unexpectedly, and a timeout quotes their logs
/// @param pause the time between two checks
public record Poller(List<? extends StoreProcess> processes, Duration timeout, Duration pause) {
  /// For anything that takes a few seconds: long enough that a slow machine does not fail a test.
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

  private static final Duration DEFAULT_PAUSE = Duration.ofMillis(20);

  /// A condition to wait for.
  public interface Condition {
    boolean holds() throws InterruptedException;
  }

  /// One check for a value to wait for.
  public interface Probe<T> {
    Seen<T> check() throws InterruptedException;
  }

  /// The result of one check.
  public sealed interface Seen<T> {
    /// The awaited value.
    record Found<T>(T value) implements Seen<T> {}

    /// What was seen instead, for the message of a timeout.
    record NotYet<T>(String instead) implements Seen<T> {}
  }

  public Poller(List<? extends StoreProcess> processes) {
    this(processes, DEFAULT_TIMEOUT);
  }

  public Poller(List<? extends StoreProcess> processes, Duration timeout) {
    this(processes, timeout, DEFAULT_PAUSE);
  }

  /// Checks at least once.
  ///
  /// @param what completes "Waited 120 s for"
  /// @throws HarnessFailure on a timeout, or if a process exits unexpectedly
  public <T> T await(String what, Probe<T> probe) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    while (true) {
      processes.forEach(StoreProcess::requireAlive);
      switch (check(probe)) {
        case Seen.Found<T>(T found) -> {
          return found;
        }
        case Seen.NotYet<T>(String instead) -> {
          if (System.nanoTime() - end >= 0) {
            throw new HarnessFailure(
                "Waited %d s for %s: %s%n%s".formatted(timeout.toSeconds(), what, instead, logs()));
          }
        }
      }
      TimeUnit.NANOSECONDS.sleep(pause.toNanos());
    }
  }

  /// As [#await(String, Probe)], for a condition without a value.
  public void until(String what, Condition condition) throws InterruptedException {
    var _ =
        await(
            what,
            () ->
                condition.holds()
                    ? new Seen.Found<>(true)
                    : new Seen.NotYet<>("the condition does not hold"));
  }

  private static <T> Seen<T> check(Probe<T> probe) throws InterruptedException {
    try {
      return probe.check();
    } catch (StatusRuntimeException failed) {
      return new Seen.NotYet<>(String.valueOf(failed.getMessage()));
    }
  }

  private String logs() {
    return processes.stream()
        .map(process -> process.name() + ":\n" + process.logTail())
        .collect(Collectors.joining("\n"));
  }
}
