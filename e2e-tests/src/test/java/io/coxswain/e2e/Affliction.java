package io.coxswain.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A fault of `testbed/afflict`, until it is closed.
record Affliction(Process script) implements AutoCloseable {
  private static final String STARTED = "afflicted";

  /// @param fault with its flags
  static Affliction of(String pod, String fault) throws IOException {
    Process script = start(pod, fault);
    assertThat(script.inputReader(UTF_8).readLine()).isEqualTo(STARTED);
    return new Affliction(script);
  }

  /// Waits for a member that another fault may have stopped.
  static Affliction onceRunning(String pod, String fault) {
    record Attempt(Process script, String output) {}
    Attempt started =
        Await.until(
            "the fault %s on %s".formatted(fault, pod),
            StoreUnderTest.PATIENCE,
            () -> {
              Process script = start(pod, fault);
              return new Attempt(script, script.inputReader(UTF_8).lines().findFirst().orElse(""));
            },
            attempt -> attempt.output().equals(STARTED));
    return new Affliction(started.script());
  }

  private static Process start(String pod, String fault) {
    List<String> command =
        new ArrayList<>(List.of(TestBed.script("afflict"), TestBed.NAMESPACE, pod));
    command.addAll(List.of(fault.split(" ", -1)));
    try {
      return new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    script.getOutputStream().close();
    script.onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
