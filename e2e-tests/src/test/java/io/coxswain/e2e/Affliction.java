package io.coxswain.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A fault of `testbed/afflict`, until it is closed.
record Affliction(Process script) implements AutoCloseable {
  /// @param fault with its flags
  static Affliction of(String pod, String fault) throws IOException {
    List<String> command =
        new ArrayList<>(List.of(TestBed.script("afflict"), TestBed.NAMESPACE, pod));
    command.addAll(List.of(fault.split(" ", -1)));
    Process script = new ProcessBuilder(command).redirectErrorStream(true).start();
    assertThat(script.inputReader(UTF_8).readLine()).isEqualTo("afflicted");
    return new Affliction(script);
  }

  @Override
  public void close() throws IOException {
    script.getOutputStream().close();
    script.onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
